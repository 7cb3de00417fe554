// The page with the members of the cluster, the silent hosts and the findings of the checkup.

import { change, get, path, repeat } from './api.js';
import { copyable, withCommands } from './copy.js';
import { ask, field } from './dialog.js';
import { bytes, count, duration, el, update } from './dom.js';
import { nodeLink, readCheckup } from './nodes.js';
import { actor } from './who.js';

const POLL_MILLIS = 2000;
const SILENT_SHOWN_MAX = 50;
const NEVER = 9223372036854775807n;
const COLUMNS = ['Address', 'Role', 'Behind', 'Entries', 'Disk free', 'Disk sync', 'Version', 'Console'];

/** Shows the cluster until the signal ends it. */
export function clusterPage(place, signal, health) {
  const members = el('tbody');
  const findings = el('ul', { class: 'checkup', 'aria-label': 'Findings' });
  const guard = el('div', { class: 'guard' });
  const silent = el('div');

  repeat(POLL_MILLIS, signal, async () => {
    try {
      const [checkup, state, hosts] = await Promise.all([
        readCheckup(signal),
        get('/v1/guard', { namespace: place.namespace, consistency: 'any' }, signal).catch(() => undefined),
        get('/v1/hosts', { namespace: place.namespace, silent_only: true }, signal).catch(() => undefined),
      ]);
      update(members, checkup.members.map((each) => memberRow(each, checkup)));
      update(findings, checkup.findings.map(findingLine));
      update(guard, state?.engaged && guardNotice(state, place));
      update(silent, hosts?.hosts.length > 0 && silentHosts(hosts, place));
      health.answered();
    } catch (e) {
      health.failed(e);
    }
  });

  const element = el('section', { class: 'page' },
    el('h1', { tabindex: -1 }, 'Cluster'),
    guard,
    el('div', { class: 'wide' }, el('table', { 'aria-label': 'Members' },
      el('thead', {}, el('tr', {}, COLUMNS.map((title) => el('th', { scope: 'col' }, title)))), members)),
    silent,
    el('h2', {}, 'Checkup'),
    findings);
  return { element };
}

/** Returns the member that reports to be the leader, in the highest term. */
function leaderOf(members) {
  return members
    .filter(({ status }) => status?.role === 'ROLE_LEADER')
    .sort((a, b) => Number(b.status.term) - Number(a.status.term))[0];
}

function memberRow(checked, checkup) {
  const { member, status } = checked;
  const role = status
    ? status.role.replace('ROLE_', '').replaceAll('_', ' ').toLowerCase()
    : 'does not respond';
  const behind = status && (BigInt(status.lagMillis) === NEVER ? 'unknown' : duration(Number(status.lagMillis)));
  const leads = checked === leaderOf(checkup.members);
  const cells = [
    el('span', { class: `status ${status ? 'up' : 'down'}${leads ? ' leads' : ''}` }, role),
    behind,
    status && Number(status.appliedIndex).toLocaleString('en'),
    status?.health && bytes(Number(status.health.diskFreeBytes)),
    status?.health && `${(Number(status.health.forceMicros) / 1000).toFixed(1)} ms`,
    status?.version,
    member.nodeId === checkup.header.nodeId ? 'this page' : status && nodeLink(member.nodeId),
  ];
  return el('tr', { class: status ? '' : 'absent', 'data-key': member.nodeId },
    el('th', { scope: 'row' }, copyable(member.clientAddress)),
    cells.map((cell, i) => el('td', { 'data-title': COLUMNS[i + 1] }, cell ?? '–')));
}

function findingLine({ severity, code, memberAddress, found, advice }) {
  const word = severity.replace('SEVERITY_', '').toLowerCase();
  return el('li', { class: word, 'data-key': `${code} ${memberAddress}` },
    el('span', { class: 'severity' }, word),
    el('span', {}, withCommands(found)),
    advice && el('span', { class: 'advice' }, withCommands(advice)));
}

function silentHosts({ hosts, more }, place) {
  const remove = (host) => ask({
    title: `Remove the host ${host.name}?`,
    text: ["Consul's clients no longer see its instances, so alerts about them end."],
    confirm: 'Remove the host',
    dangerous: true,
    act: () => change('DELETE', path`/v1/hosts/${host.name}`,
      { namespace: place.namespace, silent_since_millis: host.silentSinceMillis }),
  });
  const row = (host) => el('tr', { 'data-key': `${host.name} ${host.silentSinceMillis}` },
    el('th', { scope: 'row' }, copyable(host.name)),
    el('td', { 'data-title': 'Address' }, host.address),
    el('td', { 'data-title': 'Silent since' }, new Date(Number(host.silentSinceMillis)).toLocaleString()),
    el('td', { 'data-title': 'Instances' }, String(host.lostInstances)),
    el('td', {}, el('button', { type: 'button', click: () => remove(host) }, 'Remove …')));
  return [
    el('h2', {}, `${more ? 'More than ' : ''}${count(hosts.length, 'silent host')}`),
    el('div', { class: 'wide' }, el('table', { 'aria-label': 'Silent hosts' },
      el('thead', {}, el('tr', {}, ['Host', 'Address', 'Silent since', 'Instances', 'Action']
        .map((title) => el('th', { scope: 'col' }, title)))),
      el('tbody', {}, hosts.slice(0, SILENT_SHOWN_MAX).map(row)))),
    hosts.length > SILENT_SHOWN_MAX && el('p', {}, withCommands('`registryctl host list --silent` lists all.')),
  ];
}

function guardNotice(state, place) {
  const release = () => ask({
    title: 'Let the suspect leases expire?',
    text: [`The instances of ${state.suspects} leases in the namespace ${place.namespace} are removed.`
      + ' Do this only if they have ended permanently.'],
    fields: [field('Your name', 'actor', { maxlength: 100, required: true, value: actor() })],
    confirm: 'Release the guard',
    dangerous: true,
    act: ({ actor: name }) => change('POST', '/v1/guard/release', {}, { namespace: place.namespace, actor: name }),
  });
  return el('div', { class: 'alarm', role: 'alert' },
    el('p', {}, `${state.suspects} of ${state.leases} leases were not renewed within a short time, and the guard keeps their instances.`),
    el('button', { type: 'button', click: release }, 'Release the guard …'));
}
