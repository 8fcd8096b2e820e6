import { expect, onTestFinished, test } from 'vitest';
import { workers } from '../../src/protocol/index.ts';
import { startCluster } from '../harness/random-cluster.ts';
import { statusOf } from '../harness/status.ts';

const limit = (cpu: string) => ({ resources: { limits: { cpu } } });
const http = (port = 80) => ({ httpGet: { port }, periodSeconds: 5 });
const jenkins = { image: 'jenkins/jenkins:lts', ...limit('20m') };
const hog = { image: 'polinux/stress', args: ['-c', '8'] };
const spinning = { image: 'nginx', command: ['sh', '-c', 'yes >/dev/null & nginx -g "daemon off;"'], ...limit('100m') };

/** Each row has the causes that lead over two minutes, what one of them says, a container, its load and its neighbors. */
test.each<[string[], RegExp, object, number, object[]?]>([
  [
    ['throttled'],
    /overloaded: it gets only 200m .* readiness probe times out/,
    { readinessProbe: http(), ...limit('200m') },
    40,
  ],
  [['throttled'], /liveness probe times out/, { livenessProbe: http(), ...limit('200m') }, 40],
  [['overloaded'], /nearly all the CPU of node-1/, { readinessProbe: http() }, 400],
  [
    ['contended'],
    /Raise its CPU request/,
    { readinessProbe: http() },
    0,
    [hog, { ...hog, resources: { requests: { cpu: '3' } } }],
  ],
  [['throttled'], /only 20m .* hadn't opened a port when its liveness/, { ...jenkins, livenessProbe: http(8080) }, 0],
  [['notListening'], /still starting, under a CPU limit of 20m/, jenkins, 2],
  [['readiness'], /Check the probe's port/, { ...spinning, readinessProbe: http(81) }, 0],
  [['tinyLimit'], /half a byte/, { resources: { limits: { memory: '512m' } } }, 0],
])('%s: %s', async (causes, says, container, requestsPerSecond, neighbors = []) => {
  const cluster = await startCluster(workers({ count: 1 }));
  onTestFinished(() => cluster.close());
  const create = (name: string, own: object) => {
    const spec = { containers: [{ name, image: 'registry.k8s.io/hpa-example', ...own }] };
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { name } }, spec };
    return cluster.run({ type: 'apply', manifest: JSON.stringify(pod) });
  };
  await create('web', container);
  await cluster.wait(45);
  for (const [at, neighbor] of neighbors.entries()) await create(`hog-${at}`, neighbor);
  if (requestsPerSecond > 0) {
    await cluster.kubectl('expose pod web --port 80');
    await cluster.wait(2);
    await cluster.run({ type: 'traffic', service: 'web', requestsPerSecond });
  }
  const leads = [];
  for (let step = 0; step < 30; step++) {
    await cluster.wait(4);
    for (const language of ['en', 'ko'] as const)
      leads.push(...(await statusOf(cluster.store, language)).problems.slice(0, 1));
  }
  // Between two failures of its probe, an overloaded pod is Ready, and only its users notice.
  const named = leads.filter(({ cause }) => !/^(overload|recovering)$/.test(cause));
  expect([...new Set(named.map(({ cause }) => cause))]).toEqual(causes);
  expect(named.map(({ text }) => text).join('\n')).toMatch(says);
  expect(JSON.stringify(leads)).not.toMatch(/\{\{|undefined/);
});
