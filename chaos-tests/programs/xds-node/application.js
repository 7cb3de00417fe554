/*
 * Calls services that it finds by xds:/// with npm's @grpc/grpc-js-xds: first each one once, which may take minutes,
 * and then at a fixed rate. Arguments: the number of calls per second to each service, and the services.
 * GRPC_XDS_BOOTSTRAP_CONFIG contains the nodes.
 *
 * Prints "SERVICE START TOOK STATUS RESPONSE" for each call: the start in milliseconds since 1970, the duration in
 * milliseconds, and the name of the status. SIGTERM stops it after its last calls.
 */
'use strict';

const grpc = require('@grpc/grpc-js');

require('@grpc/grpc-js-xds').register();

const FIRST_MILLIS_MAX = 120_000;
const CALL_MILLIS_MAX = 30_000;

// With so many open calls to a service, the rate falls to what the machine can do.
const OPEN_MAX = 8;

const [perSecond, ...services] = process.argv.slice(2);
const stops = [];

function call(client, service, patienceMillis) {
  const start = Date.now();
  return new Promise((resolve) => {
    client.makeUnaryRequest(
      '/application.Service/Request',
      (text) => Buffer.from(text),
      (bytes) => bytes.toString(),
      'who',
      new grpc.Metadata(),
      { deadline: start + patienceMillis },
      (error, answer) => {
        const status = grpc.status[error ? error.code : grpc.status.OK];
        const said = error ? error.details.replace(/\s+/g, ' ') : answer;
        console.log(`${service} ${start} ${Date.now() - start} ${status} ${said}`);
        resolve();
      },
    );
  });
}

async function run() {
  for (const service of services) {
    const client = new grpc.Client(`xds:///${service}`, grpc.credentials.createInsecure());
    await call(client, service, FIRST_MILLIS_MAX);
    let open = 0;
    const pace = setInterval(async () => {
      if (open < OPEN_MAX) {
        open++;
        await call(client, service, CALL_MILLIS_MAX);
        open--;
      }
    }, 1000 / perSecond);
    stops.push(() => {
      clearInterval(pace);
      client.close();
    });
  }
}

process.on('SIGTERM', () => stops.forEach((stop) => stop()));
run();
