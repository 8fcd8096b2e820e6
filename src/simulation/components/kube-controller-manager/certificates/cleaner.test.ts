import { expect, test } from 'vitest';
import { type Anything, Bench } from '../../../../../tests/harness/controller-bench.ts';
import { isOver } from './cleaner.ts';

const START = '2025-01-01T00:00:00Z';
const HOUR_US = 3_600_000_000;
const csr = (name: string, conditions: readonly object[] = []): Anything => ({
  apiVersion: 'certificates.k8s.io/v1',
  kind: 'CertificateSigningRequest',
  metadata: { name, creationTimestamp: START },
  spec: {},
  status: { conditions: conditions.map((one) => ({ status: 'True', lastUpdateTime: START, ...one })) },
});

test.each([
  ['an approved one stays an hour', [{ type: 'Approved' }], 1, false],
  ['and goes then', [{ type: 'Approved' }], 1.1, true],
  ['a denied one too', [{ type: 'Denied' }], 1.1, true],
  ['one without a verdict stays a day', [], 24, false],
  ['and goes then', [], 24.1, true],
])('%s', (_name, conditions, hours, over) => {
  expect(isOver(csr('x', conditions), hours * HOUR_US)).toBe(over);
});

test('the cleaner looks every hour', () => {
  const bench = new Bench(['csrcleaner']);
  bench.api.put('certificatesigningrequests', csr('decided', [{ type: 'Denied' }]));
  bench.api.put('certificatesigningrequests', csr('waiting'));
  bench.run(2 * 3_600 + 60);
  expect(bench.api.get('certificatesigningrequests', 'decided')).toBeUndefined();
  expect(bench.api.get('certificatesigningrequests', 'waiting')).toBeDefined();
});
