import { sayInEnglish as say } from '../logic/english.ts';
import { causeOf, lossesIn, type DrillProblem, problemsByCause } from '../logic/problems.ts';
import {
  commandsOf,
  diffOf,
  effectOf,
  failureText,
  helpedBy,
  lossSummary,
  objectText,
  remedyOf,
  testedText,
  type Told,
} from '../logic/sentences.ts';
import { foldAdvice } from '../logic/similar-advice.ts';
import type { Advice, DrillResults } from '../logic/types.ts';
import { listOf, plain, wrap } from '../../import/command/text.ts';

const titled = (title: string, lines: readonly string[]): string[] => (lines.length > 0 ? [title, ...lines] : []);

/** The workloads that lose data. */
export function lossLines({ outcomes }: DrillResults): string[] {
  const items = lossesIn(outcomes).flatMap((one) =>
    wrap(plain(`- ${objectText(one.loss.workload)}. ${lossSummary(say, one)}`)),
  );
  return items.length > 0 ? ['DATA LOSS', ...items, ...wrap(say('loss.text'), 0, 0), ''] : [];
}

/** Commands aren't wrapped or indented, so that they can be pasted. */
function adviceLines(similar: readonly Advice[]): string[] {
  const [{ fix }] = similar as [Advice];
  const commands = commandsOf(similar);
  return [
    ...wrap(`${say(`advice.${fix.kind}`)}: ${listOf(helpedBy(similar).map(objectText), 20)}`),
    ...wrap(testedText(say, similar), 2, 0),
    ...diffOf(fix).map((line) => `    ${line}`),
    ...(commands
      ? [`  Apply ${similar.length > 1 ? 'this and the similar changes' : 'it'} with:`, ...commands.split('\n')]
      : []),
    '',
  ];
}

function causeLines(problems: readonly DrillProblem[], all: readonly Advice[], told: Told): string[] {
  const cause = causeOf(problems[0]!);
  const items = problems.flatMap((problem) => {
    const { advice, options } = remedyOf(say, problem, all, told);
    const when = say('when', { failure: failureText(say, problem.outcome), effect: effectOf(say, problem) });
    return [
      ...wrap(`- ${objectText(problem.workload)}. ${when} ${advice.length > 0 ? say('advice.above') : ''}`, 2),
      ...(options ? wrap(plain(options), 4, 0) : []),
    ];
  });
  return [say(`cause.${cause}.title`), ...wrap(plain(say(`cause.${cause}.text`)), 2, 0), ...items, ''];
}

/** The changes that were tried, and then the problems by cause, worst first. */
export function findingLines({ outcomes, advice }: DrillResults): string[] {
  const told: Told = new Map();
  const causes = problemsByCause(outcomes).flatMap((problems) => causeLines(problems, advice, told));
  return [
    ...titled('TESTED FIXES', foldAdvice(advice).flatMap(adviceLines)),
    ...titled('FINDINGS, WORST FIRST', causes),
  ];
}
