import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import type { NetworkPolicy } from 'kubernetes-types/networking/v1.d.ts';
import { expect, test, vi } from 'vitest';
import type { Typed } from '../../../apimachinery/meta.ts';
import { Enforcer } from './enforcer.ts';
import { type End, PolicyRules } from './rules.ts';

const end = (name: string, labels: Record<string, string>): End => ({
  ip: '10.244.1.2',
  pod: { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: 'default', labels } } as Typed<Pod>,
  namespaceLabels: {},
});
const policy = (name: string, app: string, from: string): Typed<NetworkPolicy> => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name, namespace: 'default' },
  spec: {
    podSelector: { matchLabels: { app } },
    policyTypes: ['Ingress'],
    ingress: [{ from: [{ podSelector: { matchLabels: { app: from } } }] }],
  },
});

test('a changed policy is compared with the pods of this node, not with the other thousand', () => {
  const enforcer = new Enforcer();
  for (let i = 0; i < 1_000; i++) enforcer.set(policy(`policy-${i}`, `app-${i}`, 'nobody'));
  const pods = Array.from({ length: 10 }, (_, i) => end(`pod-${i}`, { app: `app-${i}` }));
  const client = end('client', { app: 'client' });
  const door = { port: 80, protocol: 'TCP', target: undefined } as const;
  const areOpen = (): boolean[] => pods.map((pod) => enforcer.refusal('ingress', pod, client, door) === undefined);
  expect(areOpen()).not.toContain(true);

  const compared = vi.spyOn(PolicyRules.prototype, 'isolates');
  enforcer.set(policy('policy-3', 'app-3', 'client'));
  enforcer.remove(policy('policy-5', 'app-5', 'nobody'));
  expect(areOpen()).toEqual(pods.map((_, i) => i === 3 || i === 5));
  // Each pod is checked once for each direction.
  expect(compared).toHaveBeenCalledTimes(2 * pods.length);
  compared.mockRestore();
});

test('a block of addresses holds what lies in it, and none of another family', () => {
  const door = { port: 80, protocol: 'TCP', target: undefined } as const;
  const isLetIn = (cidr: string, except?: string[]): boolean => {
    const whole = policy('block', 'web', 'nobody');
    const spec = { ...whole.spec!, ingress: [{ from: [{ ipBlock: { cidr, except } }] }] };
    return new PolicyRules({ ...whole, spec }).allows('ingress', end('client', {}), door);
  };
  expect(isLetIn('0.0.0.0/0')).toBe(true);
  expect(isLetIn('10.244.1.0/24')).toBe(true);
  expect(isLetIn('10.244.0.0/16', ['10.244.1.0/24'])).toBe(false);
  expect(isLetIn('::/0')).toBe(false);
});
