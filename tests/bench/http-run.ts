import { Worker } from 'node:worker_threads';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { startServer } from '../../src/hosts/node/server.ts';
import '../../src/simulation/cluster/preload.ts';

/** Measures the HTTP API over loopback, with the clients in a separate thread, and prints JSON. `http.ts` runs this. */
const client = `
const http = require('node:http');
const { parentPort, workerData: { port } } = require('node:worker_threads');
const agent = new http.Agent({ keepAlive: true, maxSockets: 200 });
const send = (method, path, headers, body) => new Promise((resolve, reject) => {
  const request = http.request({ host: '127.0.0.1', port, agent, method, path, headers }, (response) => {
    let bytes = 0;
    response.on('data', (data) => (bytes += data.length));
    response.on('end', () => resolve({ status: response.statusCode, bytes }));
  });
  request.once('error', reject);
  request.end(body);
});
const json = { 'content-type': 'application/json' };
const table = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json' };
const patch = (i) => send('PATCH', '/api/v1/namespaces/default/configmaps/watched', { 'content-type': 'application/merge-patch+json' }, JSON.stringify({ data: { i: String(i) } }));
async function gets(seconds) {
  let done = 0;
  const end = performance.now() + seconds * 1000;
  await Promise.all(Array.from({ length: 16 }, async () => { while (performance.now() < end) { await send('GET', '/api/v1/namespaces/default/pods/one', {}); done++; } }));
  return done / seconds;
}
async function lists() {
  const times = [];
  for (let i = 0; i < 5; i++) { const start = performance.now(); await send('GET', '/api/v1/pods?limit=20000', table); times.push(performance.now() - start); }
  return { first: times[0], best: Math.min(...times) };
}
async function watches() {
  let heard = 0; let all = () => {};
  await Promise.all(Array.from({ length: 100 }, () => new Promise((ready) => http.get({ host: '127.0.0.1', port, path: '/api/v1/namespaces/default/configmaps?watch=1&fieldSelector=metadata.name%3Dwatched&resourceVersion=0' }, (response) => {
    let begun = false;
    response.on('data', () => { if (!begun) { begun = true; ready(); } else if (++heard % 100 === 0) all(); });
  }))));
  const times = [];
  for (let i = 0; i < 100; i++) {
    const got = new Promise((resolve) => (all = resolve));
    const answered = patch(i).then(() => performance.now());
    await got;
    const last = performance.now();
    times.push(last - Math.min(last, await answered));
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  return times.sort((a, b) => a - b);
}
(async () => {
  await send('POST', '/api/v1/namespaces/default/configmaps', json, JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'watched' } }));
  await send('POST', '/api/v1/namespaces/default/pods', json, JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'one' }, spec: { containers: [{ name: 'c', image: 'nginx' }] } }));
  await gets(1);
  const getsPerSecond = await gets(4);
  const watch = await watches();
  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'many' }, spec: { replicas: 10000, selector: { matchLabels: { app: 'many' } }, template: { metadata: { labels: { app: 'many' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } } } };
  await send('POST', '/apis/apps/v1/namespaces/default/deployments', json, JSON.stringify(deployment));
  await send('POST', '/kubeglass/v1/clock', json, JSON.stringify({ advanceMs: 120000 }));
  const { first, best } = await lists();
  parentPort.postMessage({ getsPerSecond, watchP50: watch[50], watchP99: watch[98], tableFirst: first, tableBest: best });
})();
`;

const server = await startServer(parseServeOptions(['--headless', '--port', '0', '--nodes', '100'])!, {
  onCrash: (error) => {
    throw error;
  },
});
const worker = new Worker(client, { eval: true, workerData: { port: server.port } });
worker.once('message', (figures) => {
  console.log(JSON.stringify(figures));
  process.exit(0);
});
worker.once('error', (error) => {
  console.error(error);
  process.exit(1);
});
