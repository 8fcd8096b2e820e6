import { expect, test } from 'vitest';
import type { CommandResult } from '../../src/protocol/commands/commands.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';

const SECOND = 1_000_000;
const GROUP = 'gateway.networking.k8s.io';
const kinds = {
  gatewayclasses: 'GatewayClass',
  gateways: 'Gateway',
  httproutes: 'HTTPRoute',
  referencegrants: 'ReferenceGrant',
};

/** CRDs with the Gateway API's names, whose schemas accept any content. */
const definitions = Object.entries(kinds).map(([plural, kind]) => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.${GROUP}`, annotations: { 'api-approved.kubernetes.io': 'unapproved' } },
  spec: {
    group: GROUP,
    scope: kind === 'GatewayClass' ? 'Cluster' : 'Namespaced',
    names: { plural, kind },
    versions: ['v1', 'v1beta1'].map((name, i) => ({
      name,
      served: true,
      storage: i === 0,
      schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
    })),
  },
}));

const specs: readonly unknown[] = [
  undefined,
  null,
  'text',
  [],
  { listeners: 'http', rules: 7, parentRefs: [null], from: {} },
];

test('a controller of Gateways outlives objects that only have the names of its kinds', () => {
  const cluster = Cluster.create({ seed: 'own kinds', topology: workers({ count: 1 }), freeze: true });
  const run = (seconds: number): boolean => cluster.runUntil(cluster.nowUs + seconds * SECOND);
  const type = (input: string): string => {
    let result: CommandResult | undefined;
    cluster.execute({ type: 'terminal', terminal: 'page', input: `${input}\n` }, (answer) => (result = answer));
    run(20);
    return result!.stdout + result!.stderr;
  };
  const apply = (objects: readonly object[]): void => {
    let result: CommandResult | undefined;
    const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
    cluster.execute({ type: 'apply', manifest }, (answer) => (result = answer));
    run(10);
    expect(result!.stderr).toBe('');
  };
  run(30);
  apply(definitions);
  type(
    'kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v1.6.2/deploy/default/deploy.yaml',
  );
  apply(
    Object.values(kinds).flatMap((kind) =>
      specs.map((spec, i) => ({ apiVersion: `${GROUP}/v1`, kind, metadata: { name: `own-${i}` }, spec })),
    ),
  );
  expect(type('kubectl get gateways').match(/own-/g)).toHaveLength(specs.length);
  expect(type('kubectl get pods -n nginx-gateway')).toMatch(/1\/1 +Running +0 /);
});
