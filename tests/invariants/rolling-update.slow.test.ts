import { describe, expect, test } from 'vitest';
import { workers } from '../../src/protocol/index.ts';
import { RandomStream } from '../../src/simulation/engine/random.ts';
import { World } from '../harness/world.ts';

const SECOND_US = 1_000_000;
/** Every request without a response has timed out by then. */
const AFTERMATH_US = 40 * SECOND_US;

const readiness = { readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 2 } };
const preStop = { lifecycle: { preStop: { sleep: { seconds: 5 } } } };

const doors = ['ClusterIP', 'NodePort', 'LoadBalancer', 'Ingress'] as const;
type Door = (typeof doors)[number];

/** A Deployment whose server takes a few seconds to start listening, as most do. */
const shop = (random: RandomStream, care: object) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'shop' },
  spec: {
    replicas: random.between(3, 7),
    strategy: { rollingUpdate: { maxSurge: random.between(1, 3), maxUnavailable: random.int(2) } },
    selector: { matchLabels: { app: 'shop' } },
    template: {
      metadata: { labels: { app: 'shop' } },
      spec: {
        containers: [
          {
            name: 'shop',
            image: 'nginx:1.26',
            command: ['sh', '-c', `sleep ${random.between(2, 6)}; exec nginx -g 'daemon off;'`],
            ...care,
          },
        ],
      },
    },
  },
});

/**
 * Counts successful and failed user requests during a rolling update. The seed determines the cluster and Deployment.
 */
function rollOut(seed: string, door: Door, care: object): { answered: number; failed: number } {
  const random = new RandomStream(seed);
  const world = new World('');
  const proxyMode = (['iptables', 'ipvs', 'nftables'] as const)[random.int(3)];
  const ingress = door === 'Ingress';
  const machines = workers({ count: random.between(2, 5), ingress, cloud: door === 'LoadBalancer' });
  world.create({ ...machines, proxyMode }, seed);
  world.printed('apply -f -', JSON.stringify(shop(random, care)));
  world.printed(`expose deployment shop --port=80 --type=${ingress ? 'ClusterIP' : door}`);
  if (ingress) world.printed('create ingress shop --rule=shop.example/*=shop:80');
  world.advance(120 * SECOND_US);

  const got = { answered: 0, failed: 0 };
  world.cluster.assembly.visits.onSecond = ({ answered, failed }) => {
    got.answered += answered;
    got.failed += failed;
  };
  const way = ingress
    ? { service: 'ingress-nginx/ingress-nginx-controller', host: 'shop.example' }
    : { service: 'shop' };
  expect(world.execute({ type: 'traffic', requestsPerSecond: 20, ...way }).stderr).toBe('');
  world.advance(5 * SECOND_US);
  expect(got.failed, 'before the update').toBe(0);
  world.printed('set image deployment/shop shop=nginx:1.27');
  world.printed('rollout status deployment/shop');
  world.advance(AFTERMATH_US);
  return got;
}

describe.each(doors)('a rolling update behind a door of type %s', (door) => {
  const seeds = ['ash', 'birch'].map((seed) => `${seed} ${door}`);

  test.each(seeds)('loses no request with a readiness probe and a preStop hook (seed %s)', (seed) => {
    const { answered, failed } = rollOut(seed, door, { ...readiness, ...preStop });
    expect(failed).toBe(0);
    expect(answered).toBeGreaterThan(800);
  });

  test('loses some without them', () => {
    expect(seeds.some((seed) => rollOut(seed, door, {}).failed > 0)).toBe(true);
  });
});

test.each([
  ['the probe', readiness],
  ['the hook', preStop],
])('%s alone is not enough', (_name, care) => {
  expect(['ash', 'birch', 'cedar'].some((seed) => rollOut(seed, 'ClusterIP', care).failed > 0)).toBe(true);
});
