import { readFileSync } from 'node:fs';
import { cleanText } from '../../../protocol/text/decode-file.ts';
import type { ImportProblem } from '../../import/logic/types.ts';
import { groupBy } from '../logic/collections.ts';
import { sayInEnglish as say } from '../logic/english.ts';
import { idOfName } from '../logic/imported.ts';
import { harmedIn, lossesIn } from '../logic/problems.ts';
import { kindsText, objectText } from '../logic/sentences.ts';
import type { DrillPlan, DrillResults, Failure, DrillVerdict } from '../logic/types.ts';
import type { Broken } from './broken.ts';
import { plural } from '../../import/command/text.ts';

interface Counts {
  readonly before: number;
  readonly least: number;
  readonly after: number;
}

/** The fields of an earlier `--json` that the gate reads. The first releases had no `workloads`. */
export interface Baseline {
  readonly failures: readonly {
    readonly kind: Failure['kind'];
    readonly workloads?: Readonly<Record<string, Counts>>;
    readonly services?: Readonly<Record<string, Counts>>;
    readonly degraded?: readonly string[];
  }[];
  readonly dataLoss?: readonly { readonly workload: string }[];
  readonly broken?: readonly Broken[];
  readonly notReady?: readonly { readonly workload: string }[];
  readonly notTested?: DrillPlan['notTested'];
  readonly import?: { readonly problems?: readonly ImportProblem[] };
}

/** Something that fails the gate, unless the baseline has it. */
interface Breach {
  readonly text: string;
  /** This is undefined if the baseline is too old to record such a problem. */
  readonly isKnown: boolean | undefined;
}

const isListOfObjects = (value: unknown): boolean =>
  Array.isArray(value) && value.every((item) => typeof item === 'object' && item !== null);

function isBaseline(value: Baseline | null): value is Baseline {
  const optional = [value?.dataLoss, value?.broken, value?.notReady, value?.notTested, value?.import?.problems];
  return (
    isListOfObjects(value?.failures) &&
    value!.failures.every(({ kind, degraded = [] }) => typeof kind === 'string' && Array.isArray(degraded)) &&
    optional.every((list) => list === undefined || isListOfObjects(list))
  );
}

/** Throws an error for the user if the file isn't the output of `--json`. */
export function readBaseline(path: string): Baseline {
  const hint = `create it with: kubeglass drill FILE… --json > ${path}`;
  let value: Baseline | null = null;
  try {
    value = JSON.parse(cleanText(readFileSync(path), path)) as Baseline | null;
  } catch (error) {
    if ('code' in (error as Error)) throw new Error(`can't read the baseline ${path}; ${hint}`);
    if (!(error instanceof SyntaxError)) throw error;
  }
  if (!isBaseline(value)) throw new Error(`the baseline ${path} isn't the JSON of a drill; ${hint}`);
  return value;
}

const LEVELS = ['', 'is degraded', 'has an outage', "has an outage that doesn't end"] as const;

function levelOf(counts: Counts | undefined, isDegraded: boolean): number {
  if (!counts?.before) return 0;
  return counts.after === 0 ? 3 : counts.least === 0 ? 2 : Number(isDegraded);
}

/** The worst that a kind of failure did to a workload. Which node or zone it was doesn't count, because pods move. */
function knownLevel({ failures }: Baseline, kind: Failure['kind'], id: string, services: readonly string[]): number {
  const levels = failures
    .filter((failure) => failure.kind === kind)
    .flatMap(({ workloads, services: old, degraded = [] }) =>
      workloads ? levelOf(workloads[id], degraded.includes(id)) : services.map((name) => levelOf(old?.[name], false)),
    );
  return Math.max(0, ...levels);
}

const wasNotReady = ({ notTested, notReady = [] }: Baseline, id: string): boolean =>
  notTested?.some(({ object, reason }) => object === id && reason === 'not-ready') ??
  notReady.some(({ workload }) => workload === id);

function harmBreaches({ plan, outcomes }: DrillResults, failOn: DrillVerdict, baseline: Baseline): Breach[] {
  const harms = outcomes.flatMap((outcome) =>
    harmedIn(outcome, failOn === 'outage' ? failOn : undefined).map((id) => {
      const level = levelOf(outcome.workloads[id], true);
      const isKnown = wasNotReady(baseline, id) || level <= knownLevel(baseline, outcome.kind, id, plan.workloads[id]!);
      return { id, kind: outcome.kind, level, isKnown };
    }),
  );
  return [...groupBy(harms, ({ id }) => id)].map(([id, all]) => {
    const fresh = all.filter(({ isKnown }) => !isKnown);
    const level = Math.max(0, ...fresh.map((one) => one.level));
    const kinds = fresh.filter((one) => one.level === level).map(({ kind }) => kind);
    return { text: `${objectText(id)} ${LEVELS[level]} when ${kindsText(say, kinds)}`, isKnown: fresh.length === 0 };
  });
}

/** Lines move and messages quote values, so a refused object is known by its name, and a broken file by its error. */
const problemKey = ({ object, path, message }: ImportProblem): string =>
  object ? idOfName(object) : `${path} ${message}`;

function problemBreaches(problems: readonly ImportProblem[], baseline: Baseline): Breach[] {
  const known = new Set(baseline.import?.problems?.map(problemKey));
  return problems.map((problem) => ({
    text: `${problem.object ? objectText(idOfName(problem.object)) : problem.path} was refused: ${problem.message}`,
    isKnown: known.has(problemKey(problem)),
  }));
}

const lossBreaches = ({ outcomes }: DrillResults, { dataLoss }: Baseline): Breach[] =>
  lossesIn(outcomes)
    .filter(({ loss }) => !loss.isGuess)
    .map(({ loss: { workload }, kinds }) => ({
      text: `${objectText(workload)} loses data when ${kindsText(say, kinds)}`,
      isKnown: dataLoss?.some((old) => old.workload === workload),
    }));

const brokenBreach = ({ object, rule, message }: Broken, baseline: Baseline): Breach => ({
  text: `Before any failure: ${message}`,
  isKnown:
    (rule === 'not-ready' && wasNotReady(baseline, object)) ||
    baseline.broken?.some((old) => old.object === object && old.rule === rule),
});

export interface Judgment {
  readonly hasPassed: boolean;
  readonly summary: string;
  readonly reasons: readonly string[];
  /** These problems don't count, because the baseline is too old to record them. */
  readonly unjudged: readonly string[];
}

/** Decides whether a drill passes `--fail-on`. What couldn't be imported or never ran fails too, because it's untested. */
export function judge(
  results: DrillResults,
  problems: readonly ImportProblem[],
  failOn: DrillVerdict,
  baseline?: Baseline,
  broken: readonly Broken[] = [],
): Judgment {
  const earlier = baseline ?? { failures: [], dataLoss: [], broken: [] };
  const neverReady = results.plan.notTested.filter(({ reason }) => reason === 'not-ready');
  const breaches = [
    ...problemBreaches(problems, earlier),
    ...neverReady.map(({ object }) => ({
      text: `${objectText(object)} has no Ready pod even before a failure`,
      isKnown: wasNotReady(earlier, object),
    })),
    ...broken.map((one) => brokenBreach(one, earlier)),
    ...lossBreaches(results, earlier),
    ...harmBreaches(results, failOn, earlier),
  ];
  const textsOf = (state: Breach['isKnown']): string[] =>
    breaches.flatMap(({ isKnown, text }) => (isKnown === state ? text : []));
  const [reasons, unjudged] = [textsOf(false), textsOf(undefined)];
  const known = baseline ? ` The baseline already has ${plural(textsOf(true).length, 'problem')}.` : '';
  const found = `${plural(reasons.length, baseline ? 'new problem' : 'problem')}.${known}`;
  const hasPassed = reasons.length === 0;
  return { hasPassed, summary: `${hasPassed ? 'Passed' : 'Failed'} --fail-on ${failOn}: ${found}`, reasons, unjudged };
}
