import type { RandomStream } from '../../src/simulation/engine/random.ts';
import type { Policy, PolicyPeer, PolicyPort, Selector } from './policy-oracle.ts';

/** The labels from which pods, namespaces and selectors each get a random subset. */
const values = { app: ['web', 'api'], tier: ['front', 'back'], team: ['red', 'blue'] } as const;
const keys = Object.keys(values) as (keyof typeof values)[];

const pick = <T>(random: RandomStream, from: readonly T[]): T => from[random.int(from.length)]!;
const some = <T>(random: RandomStream, most: number, make: () => T): T[] =>
  Array.from({ length: random.int(most + 1) }, make);

export function randomLabels(random: RandomStream): Record<string, string> {
  return Object.fromEntries(keys.filter(() => random.int(2) === 0).map((key) => [key, pick(random, values[key])]));
}

function randomSelector(random: RandomStream): Selector {
  const key = pick(random, keys);
  switch (random.int(5)) {
    case 0:
      return {};
    case 1:
      return { matchExpressions: [{ key, operator: pick(random, ['Exists', 'DoesNotExist']) }] };
    case 2:
      return {
        matchExpressions: [{ key, operator: pick(random, ['In', 'NotIn']), values: [pick(random, values[key])] }],
      };
    default:
      return { matchLabels: { [key]: pick(random, values[key]) } };
  }
}

function randomPeer(random: RandomStream, addresses: readonly string[]): PolicyPeer {
  const kind = random.int(5);
  if (kind === 0) {
    const [a, b, c, d] = pick(random, addresses).split('.');
    return pick(random, [
      { ipBlock: { cidr: `${a}.${b}.${c}.0/24` } },
      { ipBlock: { cidr: `${a}.${b}.0.0/16`, except: [`${a}.${b}.${c}.0/24`] } },
      { ipBlock: { cidr: '0.0.0.0/0', except: [`${a}.${b}.${c}.${d}/32`] } },
    ]);
  }
  return {
    ...(kind !== 1 ? { podSelector: randomSelector(random) } : {}),
    ...(kind === 1 || kind === 2 ? { namespaceSelector: randomSelector(random) } : {}),
  };
}

function randomPort(random: RandomStream): PolicyPort {
  const port = pick<PolicyPort>(random, [
    {},
    { port: 80 },
    { port: 'http' },
    { port: 'names' },
    { port: 80, endPort: 8080 },
  ]);
  return random.int(4) === 0 ? { ...port, protocol: pick(random, ['TCP', 'UDP']) } : port;
}

/** Returns a random valid policy, or one of the common deny-all or allow-all policies. */
export function randomPolicy(
  random: RandomStream,
  name: string,
  namespace: string,
  addresses: readonly string[],
): Policy {
  const peers = (): PolicyPeer[] => some(random, 2, () => randomPeer(random, addresses));
  const ports = (): PolicyPort[] => some(random, 2, () => randomPort(random));
  return {
    metadata: { name, namespace },
    spec: {
      podSelector: randomSelector(random),
      ...(random.int(2) === 0 ? { policyTypes: pick(random, [['Ingress'], ['Egress'], ['Ingress', 'Egress']]) } : {}),
      ...(random.int(4) > 0 ? { ingress: some(random, 2, () => ({ from: peers(), ports: ports() })) } : {}),
      ...(random.int(4) > 0 ? { egress: some(random, 2, () => ({ to: peers(), ports: ports() })) } : {}),
    },
  };
}
