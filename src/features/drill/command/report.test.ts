import { describe, expect, test } from 'vitest';
import type { ImportSummary } from '../../import/logic/types.ts';
import { shop } from '../../../protocol/index.ts';
import { sayInEnglish } from '../logic/english.ts';
import { markdownOf } from '../logic/markdown.ts';
import type {
  Advice,
  DrillResults,
  FailureOutcome,
  Finding,
  Fix,
  DrillVerdict,
  WorkloadOutcome,
} from '../logic/types.ts';
import { type Baseline, judge } from './gate.ts';
import { jsonOf } from './json.ts';
import { reportLines } from './report.ts';

const WEB = 'shop/Deployment/web';
const LONG = `payments-production/Deployment/${'a'.repeat(50)}`;
const recovers: WorkloadOutcome = { before: 3, least: 2, after: 3 };

function harmed(verdict: DrillVerdict, isLasting = false): WorkloadOutcome {
  const least = verdict === 'outage' ? 0 : 1;
  const floor = verdict === 'degraded' && { floor: { rule: 'budget', pods: 2 } as const };
  return {
    before: 3,
    least,
    after: isLasting ? least : 3,
    harm: { verdict, seconds: 366, isLasting, run: 0, atUs: 0, ...floor },
  };
}

const outcome = (workloads: FailureOutcome['workloads'], more: Partial<FailureOutcome> = {}): FailureOutcome => ({
  kind: 'node',
  target: 'gke-production-europe-west4-general-purpose-pool-5f3a9c1e-x7k2',
  workloads: { [WEB]: recovers, [LONG]: recovers, ...workloads },
  services: {},
  pending: [],
  findings: [],
  runs: [[]],
  startUs: 0,
  atUs: 0,
  ...more,
});

const plan = {
  failures: [],
  onlyNodes: {},
  workloads: { [WEB]: ['shop/web'], [LONG]: [] },
  services: {},
  notReady: [],
  notTested: [],
};
const resultsOf = (outcomes: FailureOutcome[], advice: Advice[] = []): DrillResults => ({ plan, outcomes, advice });
const textOf = (results: DrillResults): string => reportLines(shop, results).join(' ').replace(/\s+/g, ' ');

test('says "no outage found", and folds the harmless failures', () => {
  const text = textOf(resultsOf([outcome({}), outcome({}, { kind: 'drain' })]));
  expect(text).toContain('2 failures cause no outage and have no lasting effect');
  expect(text).toMatch(/No outage found in 2 failures\.$/);
  expect(text).not.toMatch(/safe/i);
});

test("doesn't claim a result if no workload had a Ready pod", () => {
  const text = textOf({ plan: { ...plan, workloads: {} }, outcomes: [outcome({}, { workloads: {} })], advice: [] });
  expect(text).not.toMatch(/no outage found/i);
  expect(text).toContain("couldn't look for outages");
});

test('shows the worst first, folds identical failures and fits in 100 columns', () => {
  const workloads = { [WEB]: harmed('outage'), [LONG]: { ...harmed('outage', true), afterRange: [0, 1] as const } };
  const message = 'Too many pods. '.repeat(9);
  const pending = [{ workload: WEB, count: 2, countRange: [1, 2], state: 'unschedulable', message }] as const;
  const results = resultsOf([
    outcome({ [WEB]: harmed('degraded') }, { kind: 'drain' }),
    outcome(workloads, { orders: 24, pending }),
    outcome(workloads, { kind: 'zone', target: 'west', pending }),
  ]);
  expect(reportLines(shop, results).filter((line) => line.length > 100)).toEqual([]);
  const text = textOf(results);
  expect(text).toMatch(
    /OUTAGE \(24 eviction orders\) The same for: power off zone west .*a 3 0 0 to 1 outage, no recovery .*web 3 0 3 outage, 366 s.*DEGRADED/,
  );
  expect(text).toContain('1–2 pods of Deployment shop/web stay Pending: Too many pods.');
});

test('shows a change only once it has been tried, with its command', () => {
  const commands = [{ type: 'kubectl', line: 'kubectl patch deployment web' }] as const;
  const fix: Fix = { kind: 'replicas', before: 'replicas: 1\n', after: 'replicas: 2\n', commands };
  const finding: Finding = { cause: 'one-replica', object: WEB, workload: WEB, services: [], candidate: fix };
  const outcomes = [outcome({ [WEB]: harmed('outage') }, { findings: [finding] })];
  expect(textOf(resultsOf(outcomes)) + JSON.stringify(jsonOf(resultsOf(outcomes), {} as ImportSummary))).not.toContain(
    'replicas: 2',
  );
  const text = textOf(resultsOf(outcomes, [{ workloads: [WEB], fix, before: 2, least: 0, remaining: ['zone'] }]));
  expect(text).toContain('still down or degraded when a zone fails');
  expect(text).toContain('- replicas: 1 + replicas: 2 Apply it with: kubectl patch deployment web');
});

describe('tested fixes', () => {
  function adviceOf(name: string, after: string, more: Partial<Advice> = {}): Advice {
    const commands = [{ type: 'kubectl', line: `kubectl patch ${name}` }] as const;
    const fix: Fix = { kind: 'replicas', before: '', after: `name: ${name}\n${after}\n`, commands };
    return { workloads: [`shop/Deployment/${name}`], fix, before: 2, least: 1, remaining: [], ...more };
  }
  const results = resultsOf(
    [outcome({ [WEB]: harmed('outage') })],
    [
      adviceOf('pinned', 'replicas: 2', { remaining: ['zone'] }),
      adviceOf('web', 'replicas: 2'),
      adviceOf('api', 'replicas: 3', { before: 3, least: 2 }),
      adviceOf('scaled', 'minReplicas: 2'),
    ],
  );

  test.each([
    ['text', textOf(results)],
    ['Markdown', markdownOf(sayInEnglish, shop, results)],
  ])('precede the findings in %s, with one diff for similar patches and every command', (_, report) => {
    expect(
      report
        .match(/\+ name: \w+|kubectl patch \w+|findings/gi)!
        .join()
        .toLowerCase(),
    ).toBe(
      '+ name: web,kubectl patch web,kubectl patch api,+ name: scaled,kubectl patch scaled,+ name: pinned,kubectl patch pinned,findings',
    );
    expect(report).toContain('each workload kept at least 1 of its pods working');
  });

  test('are folded in JSON too', () => {
    const first = { workloads: [WEB, 'shop/Deployment/api'], command: 'kubectl patch web\nkubectl patch api' };
    expect(jsonOf(results, {} as ImportSummary)).toMatchObject({ fixes: [first, {}, { remaining: ['zone'] }] });
  });
});

test("says why an outage doesn't end", () => {
  const id = 'shop/StatefulSet/db';
  const down = { [id]: harmed('outage', true) };
  const pending = [{ workload: id, count: 1, state: 'terminating', message: '' } as const];
  const findings = [{ cause: 'zonal-volume', object: id, workload: id, services: [] } as const];
  expect(textOf(resultsOf([outcome(down, { pending })]))).toContain("because a StatefulSet doesn't replace a pod");
  expect(textOf(resultsOf([outcome(down, { pending, findings })]))).not.toContain(
    "because no other node in its volume's",
  );
  const waiting = { pending: [{ ...pending[0]!, state: 'unschedulable' } as const], findings };
  expect(textOf(resultsOf([outcome(down, { ...waiting, kind: 'drain' })]))).toContain(
    "because no other node in its volume's",
  );
  expect(textOf(resultsOf([outcome(down, { ...waiting, kind: 'zone' })]))).toContain(
    'because its volume is in the failed zone',
  );
});

test("doesn't say that a slow drain never finishes", () => {
  const slow = outcome({}, { kind: 'drain', capped: true, blocked: { pods: ['shop/a'], budgets: [] } });
  expect(textOf(resultsOf([slow]))).toContain('After 20 minutes, the drain still waits for shop/a.');
  expect(textOf(resultsOf([slow]))).not.toContain('never');
});

describe('the gate', () => {
  const refused = { object: { kind: 'Service', namespace: 'shop', name: 'bad' }, message: 'invalid port' };
  const baselineOf = (results: DrillResults, problems: object[] = []): Baseline =>
    JSON.parse(JSON.stringify(jsonOf(results, { problems } as unknown as ImportSummary))) as Baseline;
  const [degraded, out] = (['degraded', 'outage'] as const).map((verdict) =>
    resultsOf([outcome({ [WEB]: harmed(verdict) })]),
  ) as [DrillResults, DrillResults];

  test('fails at its level or worse, on a refused object, and on a workload that never ran', () => {
    expect(judge(degraded, [], 'outage').hasPassed).toBe(true);
    expect(judge(degraded, [], 'degraded').reasons).toEqual(['Deployment shop/web is degraded when a node fails']);
    expect(judge(out, [], 'degraded').hasPassed).toBe(false);
    expect(judge(degraded, [refused], 'outage').reasons).toEqual(['Service shop/bad was refused: invalid port']);
    const neverReady = {
      ...degraded,
      plan: { ...plan, notTested: [{ object: 'shop/Deployment/big', reason: 'not-ready' } as const] },
    };
    expect(judge(neverReady, [], 'outage').hasPassed).toBe(false);
    expect(judge(neverReady, [], 'outage', baselineOf(neverReady)).hasPassed).toBe(true);
  });

  test.each([
    ['the same outage on another node', outcome({ [WEB]: harmed('outage') }, { target: 'other' }), true],
    ['less harm', outcome({ [WEB]: harmed('degraded') }), true],
    ['another workload', outcome({ [LONG]: harmed('degraded') }), false],
    ['another kind of failure', outcome({ [WEB]: harmed('outage') }, { kind: 'drain' }), false],
    ['an outage that no longer ends', outcome({ [WEB]: harmed('outage', true) }), false],
  ])('compares %s with the baseline', (_, now, hasPassed) => {
    expect(judge(resultsOf([now]), [refused], 'degraded', baselineOf(out, [refused])).hasPassed).toBe(hasPassed);
  });

  test('reads a baseline that has only Services', () => {
    const old = { failures: [{ kind: 'node', services: { 'shop/web': { before: 3, least: 0, after: 3 } } }] } as const;
    expect(judge(out, [], 'outage', old).hasPassed).toBe(true);
  });
});

test('gives each explanation once, as text and as Markdown', () => {
  const results = resultsOf(
    [WEB, LONG].map((workload) =>
      outcome(
        { [workload]: harmed('outage', true) },
        {
          findings: [
            {
              workload,
              object: workload,
              services: [],
              cause: 'one-replica',
              obstacle: { kind: 'database', detail: 'mysql' },
            },
          ],
          pending: [{ workload, count: 1, state: 'terminating', message: '' }],
          dataLoss:
            workload === WEB
              ? [{ workload, image: 'mysql', storage: 'container', path: '/d', pods: 3, before: 3 }]
              : [],
        },
      ),
    ),
  );
  for (const text of [textOf(results), markdownOf(sayInEnglish, shop, results)])
    for (const part of ['separate instance', 'applies here too', 'out-of-service', 'own file system'])
      expect(text.split(part), part).toHaveLength(2);
});
