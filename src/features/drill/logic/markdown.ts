import type { SessionFile } from '../../../protocol/index.ts';
import type { Say } from './english.ts';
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

const fenced = (language: string, text: string): string[] => (text ? [`\`\`\`${language}\n${text}\n\`\`\``] : []);

function lossBlocks(say: Say, losses: readonly Loss[]): string[] {
  const items = losses.map((one) => `**${objectText(one.loss.workload)}.** ${lossSummary(say, one)}`);
  return items.length > 0 ? [...list(items), say('loss.text')] : [];
}

function adviceBlocks(say: Say, similar: readonly Advice[]): string[] {
  const [{ fix }] = similar as [Advice];
  const names = helpedBy(similar).map(objectText);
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
    const parts = [`**${objectText(problem.workload)}.**`, when, advice.length > 0 && say('advice.above'), options];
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
      return [objectText(problem.workload), before, least, afterRange?.join('–') ?? after, effectOf(say, problem)].join(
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

/** The whole report. `lead` has Markdown blocks that go below the headline. */
export function markdownOf(
  say: Say,
  session: SessionFile,
  results: DrillResults,
  lead: readonly string[] = [],
): string {
  const { plan, outcomes, advice } = results;
  const { title, totals } = headlineOf(say, results);
  const told: Told = new Map();
  const blocks = [
    `# ${say('title')}: ${title}`,
    totals,
    ...lead,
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
  return `${blocks.join('\n\n')}\n`;
}
