import { expect, test } from 'vitest';
import { samplesOf } from './artefacts.ts';
import { editedCopy, kubeglass, runKubeglass } from './command-line.ts';

const { released, jsonOf } = samplesOf('7c079287');

interface DrillReport {
  readonly failures: readonly { kind: string; outages: string[]; degraded: string[] }[];
  readonly notTested: readonly { object: string }[];
}

/** Which node a pod is on may change, so workloads are compared by the kind of failure. */
const verdictOf = ({ failures, notTested }: DrillReport) => ({
  outages: new Set(failures.flatMap(({ kind, outages }) => outages.map((name) => `${kind} ${name}`))),
  degraded: new Set(failures.flatMap(({ kind, degraded }) => degraded.map((name) => `${kind} ${name}`))),
  notTested: new Set(notTested.map(({ object }) => object)),
});

const GATE = ['drill', released('app.yaml'), '--fail-on', 'degraded'];
const BASELINE = ['--baseline', released('drill.json')];

test('`drill --json` has the same verdict, and nothing new since the baseline', () => {
  const before = jsonOf<DrillReport>('drill.json');
  const now = JSON.parse(kubeglass(...GATE, ...BASELINE, '--json')) as DrillReport;
  expect(verdictOf(now)).toEqual(verdictOf(before));
});

test("only an outage that isn't in the baseline fails the drill", () => {
  const worse = editedCopy(released('app.yaml'), 'replicas: 3', 'replicas: 1');
  const { status, stdout, stderr } = runKubeglass('drill', worse, ...BASELINE, '--markdown', '--no-advice');
  expect([status, stdout[0]]).toEqual([1, '#']);
  expect(stderr).toContain('store/web');
  expect(stderr).not.toContain('store/worker');
});

test('`--only` and `--ignore` leave out the workloads that would fail the drill', () => {
  expect(runKubeglass(...GATE, '--only', 'Deployment/w*', '--ignore', 'store/worker', '--no-advice').status).toBe(0);
});
