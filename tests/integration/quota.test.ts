import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { milliValue } from '../../src/simulation/apimachinery/quantity.ts';
import { kubeControllerManagerProgram } from '../../src/simulation/components/kube-controller-manager/program.ts';
import { Actor } from '../../src/simulation/engine/index.ts';
import { ApiWorld, type Ask, configMap, type Loose, pod } from './api-world.ts';

const HARD = { pods: '4', 'requests.cpu': '1', configmaps: '3', services: '3', 'services.nodeports': '2' };
const RESYNC_US = 310_000_000;

/** Starts an API server and the ResourceQuota controller. */
function world(seed: string): ApiWorld {
  const made = new ApiWorld(seed);
  new Actor(
    made.engine,
    made.machine,
    'kube-controller-manager',
    kubeControllerManagerProgram({ server: () => made.apiserver, leaderElect: false, controllers: ['resourcequota'] }),
  ).start();
  made.made({ apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'q' }, spec: { hard: HARD } });
  made.settle(2_000_000);
  return made;
}

/** Computes the actual usage from the stored objects. */
function truth(api: ApiWorld): Record<keyof typeof HARD, number> {
  const items = (resource: string): Loose[] => api.list(resource).items;
  const pods = items('pods').filter(({ status }) => status.phase !== 'Succeeded');
  const services = items('services');
  const sum = (numbers: number[]): number => numbers.reduce((total, one) => total + one, 0);
  return {
    pods: pods.length,
    'requests.cpu': sum(pods.map(({ spec }) => milliValue(spec.containers[0].resources.requests.cpu))) / 1000,
    configmaps: items('configmaps').length,
    services: services.length,
    'services.nodeports': sum(services.map(({ spec }) => (spec.type === 'NodePort' ? spec.ports.length : 0))),
  };
}

const counted = (api: ApiWorld): Record<string, number> =>
  Object.fromEntries(
    Object.entries(api.get('resourcequotas', 'q').status.used as Record<string, string>).map(([name, amount]) => [
      name,
      milliValue(amount) / 1000,
    ]),
  );

const name = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f');
const service = (called: string, type: string): object => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: called },
  spec: { type, selector: { a: 'b' }, ports: [{ port: 80 }] },
});

const request: fc.Arbitrary<Ask> = fc.oneof(
  fc.record({ called: name, cpu: fc.constantFrom('100m', '300m', '0.5', '2') }).map(({ called, cpu }): Ask => ({
    verb: 'create',
    resource: 'pods',
    body: pod(called, {}, { resources: { requests: { cpu } } }),
  })),
  name.map((called): Ask => ({ verb: 'create', resource: 'configmaps', body: configMap(called) })),
  fc
    .record({ called: name, type: fc.constantFrom('ClusterIP', 'NodePort') })
    .map(({ called, type }): Ask => ({ verb: 'create', resource: 'services', body: service(called, type) })),
  fc.record({ called: name, type: fc.constantFrom('ClusterIP', 'NodePort') }).map(({ called, type }): Ask => ({
    verb: 'patch',
    resource: 'services',
    name: called,
    contentType: 'application/merge-patch+json',
    body: { spec: { type } },
  })),
  fc
    .record({ called: name, resource: fc.constantFrom('pods', 'configmaps', 'services') })
    .map(({ called, resource }): Ask => ({ verb: 'delete', resource, name: called })),
  name.map((called): Ask => ({
    verb: 'patch',
    resource: 'pods',
    subresource: 'status',
    name: called,
    contentType: 'application/merge-patch+json',
    body: { status: { phase: 'Succeeded' } },
  })),
);

/** Each step is either a single request or a burst of concurrent creates. */
const step = fc.oneof(
  { weight: 3, arbitrary: request.map((one) => [one]) },
  {
    weight: 1,
    arbitrary: fc.array(
      request.filter(({ verb }) => verb === 'create'),
      { minLength: 2, maxLength: 8 },
    ),
  },
);

test('whatever is made, changed and deleted, the quota is never exceeded, and what it counts becomes the truth', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 25 }), fc.integer({ min: 0, max: 1_000 }), (steps, seed) => {
      const api = world(`quota ${seed}`);
      for (const requests of steps) {
        api.together(requests);
        const now = truth(api);
        for (const [resource, hard] of Object.entries(HARD))
          expect(now[resource as keyof typeof HARD], resource).toBeLessThanOrEqual(milliValue(hard) / 1000);
        // Pause as a person would, so that the controller sees a deletion before the next request.
        api.settle(100_000);
      }
      api.settle(RESYNC_US);
      expect(counted(api)).toEqual(truth(api));
    }),
    { numRuns: 60 },
  );
});

test('what is deleted can be made again at once', () => {
  const api = world('again');
  for (const called of ['a', 'b', 'c']) api.made(configMap(called));
  expect(api.create(configMap('d')).code).toBe(403);
  api.ask({ verb: 'delete', resource: 'configmaps', name: 'a' });
  api.settle(1_000_000);
  expect(api.create(configMap('d')).code).toBe(201);
});
