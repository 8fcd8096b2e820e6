import type { SessionFile } from '../../../protocol/index.ts';
import { mapValues } from './collections.ts';
import type { Say } from './english.ts';
import { escaped, fenced, literal } from './markdown-text.ts';
import {
  causeOf,
  foldFailures,
  harmedIn,
  isHarmless,
  type Loss,
  lossesIn,
  type DrillProblem,
  problemsByCause,
  problemsIn,
} from './problems.ts';
import {
  assumptionsOf,
  commandsOf,
  diffOf,
  effectOf,
  failureText,
  headlineOf,
  helpedBy,
  lossSummary,
  notesOf,
  objectText,
  pendingText,
  remedyOf,
  someOf,
  testedText,
  type Told,
  untestedOf,
} from './sentences.ts';
import { foldAdvice } from './similar-advice.ts';
import type { Advice, DrillResults, FailureOutcome } from './types.ts';

const list = (items: readonly string[]): string[] =>
  items.length > 0 ? [items.map((item) => `- ${item}`).join('\n')] : [];

const section = (title: string, blocks: readonly string[]): string[] =>
  blocks.length > 0 ? [`## ${title}`, ...blocks] : [];

const nameOf = (id: string): string => literal(objectText(id));

function lossBlocks(say: Say, losses: readonly Loss[]): string[] {
  const items = losses.map((one) => `**${nameOf(one.loss.workload)}.** ${lossSummary(say, one)}`);
  return items.length > 0 ? [...list(items), say('loss.text')] : [];
}

function adviceBlocks(say: Say, similar: readonly Advice[]): string[] {
  const [{ fix }] = similar as [Advice];
  const names = helpedBy(similar).map(nameOf);
  return [
    `### ${say(`advice.${fix.kind}`)}`,
    `**${someOf(say, names, 20)}.** ${testedText(say, similar)}`,
    `<details><summary>${say('sections.change')}</summary>`,
    ...(similar.length > 1 ? [say('advice.example', { name: names[0]! })] : []),
    ...fenced('diff', diffOf(fix).join('\n')),
    ...fenced('sh', commandsOf(similar)),
    '</details>',
  ];
}

function causeBlocks(say: Say, problems: readonly DrillProblem[], all: readonly Advice[], told: Told): string[] {
  const cause = causeOf(problems[0]!);
  const items = problems.map((problem) => {
    const { advice, options } = remedyOf(say, problem, all, told);
    const when = say('when', { failure: failureText(say, problem.outcome), effect: effectOf(say, problem) });
    const parts = [`**${nameOf(problem.workload)}.**`, when, advice.length > 0 && say('advice.above'), options];
    return parts.filter(Boolean).join(' ');
  });
  return [`### ${say(`cause.${cause}.title`)}`, say(`cause.${cause}.text`), ...list(items)];
}

function failureBlocks(say: Say, [outcome, ...same]: readonly FailureOutcome[], told: Told): string[] {
  const namesOf = (some: readonly FailureOutcome[]): string =>
    someOf(
      say,
      some.map((one) => failureText(say, one)),
      12,
    );
  if (isHarmless(outcome!))
    return [`### ${say('sections.harmless', { count: same.length + 1 })}`, namesOf([outcome!, ...same])];
  const rows = problemsIn(outcome!)
    .slice(0, harmedIn(outcome!).length)
    .map((problem) => {
      const { before, least, after, afterRange } = outcome!.workloads[problem.workload]!;
      return [nameOf(problem.workload), before, least, afterRange?.join('–') ?? after, effectOf(say, problem)].join(
        ' | ',
      );
    });
  const table = [say('sections.columns'), '--- | ---: | ---: | ---: | ---', ...rows].map((row) => `| ${row} |`);
  return [
    `### ${failureText(say, outcome!)}`,
    ...(same.length > 0 ? [say('sections.same', { names: namesOf(same) })] : []),
    ...(rows.length > 0 ? [table.join('\n')] : []),
    ...list(notesOf(say, outcome!, objectText, told)),
  ];
}

/** Plain text that the command puts below the headline. Each item of `preformatted` is a block of lines. */
interface Lead {
  /** Replaces the headline. */
  readonly title?: string | undefined;
  readonly summary?: string;
  readonly reasons?: readonly string[];
  readonly preformatted?: readonly (readonly string[])[];
}

/** Returns the whole report. Only the sentences themselves can have markup, and their values can't. */
export function markdownOf(
  fill: Say,
  session: SessionFile,
  results: DrillResults,
  { title: own, summary, reasons = [], preformatted = [] }: Lead = {},
): string {
  const say: Say = (key, values = {}) =>
    fill(
      key,
      mapValues(values, (value) => (typeof value === 'string' ? literal(value) : value)),
    );
  const { plan, outcomes, advice } = results;
  const { title, totals } = headlineOf(say, results);
  const told: Told = new Map();
  const blocks = [
    `# ${say('title')}: ${own ?? title}`,
    totals,
    ...(summary ? [`**${summary}**`, ...list(reasons.map(literal))] : []),
    ...preformatted.flatMap((lines) => fenced('text', lines.join('\n'))),
    ...section(say('loss.title'), lossBlocks(say, lossesIn(outcomes))),
    ...section(
      say('sections.fixes'),
      foldAdvice(advice).flatMap((similar) => adviceBlocks(say, similar)),
    ),
    ...section(
      say('sections.findings'),
      problemsByCause(outcomes).flatMap((problems) => causeBlocks(say, problems, advice, told)),
    ),
    ...section(say('untested.title'), list(untestedOf(say, plan))),
    ...section(say('sections.already'), list(plan.notReady.map((pods) => pendingText(say, pods, objectText)))),
    ...section(
      say('sections.failures'),
      foldFailures(outcomes).flatMap((group) => failureBlocks(say, group, told)),
    ),
    ...section(say('sections.assumptions'), list(assumptionsOf(say, session))),
  ];
  return `${blocks.map(escaped).join('\n\n')}\n`;
}
