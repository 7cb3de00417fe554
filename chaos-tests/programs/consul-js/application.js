/*
 * A typical application with npm's consul: it registers itself with a TTL check, passes the check every half a
 * second, and watches a service. Arguments: the port of the agent, the application's id, the service to watch, and
 * optionally a key to watch.
 *
 * Prints "sees id id …" when the service has changed, "values value value …" with all values that the watch of the
 * key has reported, and "failed REASON" when a call has failed. SIGTERM stops it gracefully.
 */
'use strict';

const Consul = require('consul');

const [port, id, watched, key] = process.argv.slice(2);
const consul = new Consul({ host: '127.0.0.1', port });

function failed(error) {
  console.log(`failed ${error.message}`);
}

function watchKey() {
  const values = [];
  const watch = consul.watch({ method: consul.kv.get, options: { key, wait: '3s' }, backoffMax: 2000 });
  watch.on('change', (item) => {
    values.push(item?.Value);
    console.log(['values', ...values].join(' '));
  });
  watch.on('error', failed);
}

async function run() {
  await consul.agent.service.register({
    name: 'js',
    id,
    address: '127.0.0.1',
    port: 8080,
    check: { ttl: '5s' },
  });
  const beat = setInterval(
    () => consul.agent.check.pass({ id: `service:${id}` }).catch(failed),
    500,
  );
  const watch = consul.watch({
    method: consul.health.service,
    options: { service: watched, passing: true, wait: '60s' },
    backoffMax: 2000,
  });
  watch.on('change', (entries) =>
    console.log(['sees', ...entries.map((entry) => entry.Service.ID).sort()].join(' ')),
  );
  watch.on('error', failed);
  if (key) {
    watchKey();
  }
  process.on('SIGTERM', async () => {
    clearInterval(beat);
    watch.end();
    await consul.agent.service.deregister(id);
    process.exit(0);
  });
}

run().catch((error) => {
  failed(error);
  process.exit(1);
});
