import { expect, test } from 'vitest';
import type { FailureOutcome, ServiceOutcome } from '../logic/types.ts';
import { reportLines } from './report.ts';

const target = 'gke-production-europe-west4-general-purpose-pool-5f3a9c1e-x7k2.c.internal';
const names = Array.from({ length: 40 }, (_, index) => `payments-production/settlement-gateway-${index}`);
const plan = { failures: [], services: Object.fromEntries(names.map((name) => [name, 3])), notReady: [] };
const recovers: ServiceOutcome = { before: 3, least: 2, after: 3, secondsWithout: 0, run: 0, atUs: 0 };

const outcome = (services: Record<string, ServiceOutcome>, more: Partial<FailureOutcome> = {}): FailureOutcome => ({
  kind: 'node',
  target,
  services: { ...Object.fromEntries(names.map((name) => [name, recovers])), ...services },
  pending: [],
  findings: [],
  runs: [[]],
  startUs: 0,
  atUs: 0,
  ...more,
});

test('says "no outage found", and folds many Services that recover', () => {
  const text = reportLines(plan, [outcome({})], 5, []).join('\n');
  expect(text).toContain('40 Services lose some of their endpoints and get them back.');
  expect(text).toMatch(/No outage found in 1 failure\.$/);
  expect(text).not.toMatch(/safe/i);
});

test("doesn't claim a result if no Service had an endpoint", () => {
  const lines = reportLines({ ...plan, services: { 'default/web': 0 } }, [outcome({}, { services: {} })], 5, []);
  expect(lines.join('\n')).not.toMatch(/no outage found/i);
  expect(lines.at(-1)).toContain("couldn't look for outages");
});

test('shows outages, ranges, stuck pods and changes within 100 columns', () => {
  const long = `payments-production/${'a'.repeat(60)}`;
  const fix = { before: 'spec:\n  replicas: 1\n', after: 'spec:\n  replicas: 2\n', commands: [] };
  const failure = outcome(
    {
      [long]: { ...recovers, least: 0, after: 0, afterRange: [0, 1] },
      'a/b': { ...recovers, least: 0, secondsWithout: 366 },
    },
    {
      orders: 24,
      pending: [
        {
          workload: 'a/Deployment/b',
          count: 2,
          countRange: [1, 2],
          state: 'unschedulable',
          message: 'Too many pods. '.repeat(9),
        },
      ],
      findings: [{ cause: 'one-replica', object: 'a/Deployment/b', services: ['a/b'], fix }],
    },
  );
  const lines = reportLines(plan, [failure], 5, []);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
  const text = lines.join('\n').replace(/\s+/g, ' ');
  expect(text).toContain(`OUTAGE (24 eviction orders) ${long} 3 0 0 to 1 no recovery a/b 3 0 3 366 s`);
  expect(text).toContain('Deployment a/b: 1 to 2 pods Pending: Too many pods.');
  expect(text).toContain('spec: - replicas: 1 + replicas: 2');
});

test('shows one change for similar findings, and a one-node zone as its node', () => {
  const findings = ['a', 'b'].map((name) => {
    const fix = { before: `name: ${name}\nreplicas: 1\n`, after: `name: ${name}\nreplicas: 2\n`, commands: [] };
    return { cause: 'one-replica', object: `shop/Deployment/${name}`, services: [], fix } as const;
  });
  const outcomes = [outcome({}, { findings }), outcome({}, { kind: 'zone', target: 'west', findings })];
  const text = reportLines(plan, outcomes, 5, [{ name: 'n1', zone: 'west', cpu: '1', memory: '1Gi' }]).join('\n');
  expect(text).toContain('Change for Deployment shop/a, and likewise for Deployment shop/b:');
  expect(text.match(/replicas: 2/g)).toHaveLength(1);
  expect(text).toContain('Power off zone west: the same as its only node, n1');
});

test("doesn't say that a slow drain never finishes", () => {
  const slow = outcome({}, { kind: 'drain', capped: true, blocked: { pods: ['shop/a'], budgets: [] } });
  const text = reportLines(plan, [slow], 5, []).join('\n');
  expect(text).toContain('After 20 minutes, the drain still waits for shop/a.');
  expect(text).not.toContain('never');
});
