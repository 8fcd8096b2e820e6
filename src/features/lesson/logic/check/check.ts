import { actionOf, describeAction } from '../actions.ts';
import { isTask, plainText, type Lesson } from '../lesson.ts';
import type { Failure } from '../playthrough.ts';
import type { Action } from '../schema.ts';
import { fill } from '../values.ts';
import { Learner, SECOND_US, type Log } from './learner.ts';

/** A rejected action gets as long as the slowest honest answer needed, and this much more. */
const REJECT_MARGIN_US = 20 * SECOND_US;

/** Something that went wrong while playing a lesson. A warning doesn't fail the lesson. */
export interface Finding {
  readonly line: number;
  readonly message: string;
  readonly isWarning?: boolean;
}

/** The finding for a condition or value that failed. */
export function findingOf({ steps }: Lesson, { step, field, index, found }: Failure, what: string): Finding {
  const path = typeof index === 'number' ? `${field}[${index}]` : index === '' ? field : `${field}.${index}`;
  return { line: steps[step]!.lineOf(path), message: `${path}: ${what} (found: ${found})` };
}

/** Plays a lesson with its solutions and its buttons, and tries each of its `accepts` and `rejects` in a copy. */
export function checkLesson(lesson: Lesson, log: Log): readonly Finding[] {
  const learner = new Learner(lesson, log);
  const findings: Finding[] = [];
  for (const [at, step] of lesson.steps.entries()) {
    const approach = learner.next();
    if (approach.state === 'stuck')
      return [
        ...findings,
        findingOf(lesson, approach.failure, approach.timedOut ? 'timed out' : "isn't true when the step starts"),
      ];
    const { values } = learner.playthrough;
    const seconds = ((learner.cluster.nowUs - lesson.session.playheadUs) / SECOND_US).toFixed(1);
    log(`\n## ${fill(plainText(lesson.text.steps[at]!.title), values)}  (${step.id}, at ${seconds} s)`);
    for (const name of Object.keys(step.values ?? {})) log(`{{${name}}} = ${values[name]}`);
    findings.push(...(isTask(step) ? checkTask(learner) : pressButtons(learner)));
    if (isTask(step) && !learner.judge().isDone) break;
  }
  return findings;
}

/** Runs the step's code blocks that have a button and aren't part of its solution. */
function pressButtons(learner: Learner): Finding[] {
  const { lesson, index } = learner.playthrough;
  const solution = learner.step.solution.map((action) => JSON.stringify(action).replace(/\\n"/g, '"'));
  return lesson.text.steps[index]!.blocks.flatMap((block) => {
    const action = block.kind === 'code' ? actionOf(block) : undefined;
    if (block.kind !== 'code' || action === undefined || solution.includes(JSON.stringify(action))) return [];
    const result = learner.perform(action);
    if (result && block.fails === (result.exitCode !== 0)) return [];
    const message = !result
      ? "the command doesn't end"
      : `the command exits with ${result.exitCode}: ${result.stderr.trim()}`;
    return [{ line: block.line, message, isWarning: true }];
  });
}

function checkTask(learner: Learner): Finding[] {
  const { lesson } = learner.playthrough;
  const { step } = learner;
  const finding = (field: string, what: string): Finding => ({
    line: step.lineOf(field),
    message: `${field}: ${what}`,
  });
  const before = learner.judge();
  if (before.broken) return [findingOf(lesson, before.broken, "doesn't hold before the solution")];
  const findings = pressButtons(learner);
  const obstacle = learner.obstacle();
  const { isSettling, remark } = learner.judge();
  if (before.isDone || !obstacle || (isSettling && step.tests.length === 0))
    return [finding('check', 'is already true before the solution')];
  if (step.solution.length === 0) return [finding('check', "has no `solution`, so it can't be tested")];
  if (remark >= 0) findings.push({ ...finding(`remarks[${remark}]`, 'applies before any mistake'), isWarning: true });
  const [{ session }, { visits }] = [learner.cluster, learner.playthrough];
  const solved = solve(learner, step.solution, 'the solution');
  if (solved.finding) return [...findings, solved.finding];
  const accepted = step.accepts.map((actions, index) =>
    solve(learner.fork(session, visits), actions, `accepts[${index}]`),
  );
  findings.push(...accepted.flatMap((one) => one.finding ?? []));
  const waitUs = Math.max(...[solved, ...accepted].map((one) => (one.finding ? 0 : one.waitedUs))) + REJECT_MARGIN_US;
  for (const [index, actions] of step.rejects.entries()) {
    const { isAccepted, error } = attempt(learner.fork(session, visits), actions, waitUs);
    if (isAccepted) findings.push(finding(`rejects[${index}]`, 'completes the task; add a `keep` condition or a test'));
    else if (error) findings.push({ ...finding(`rejects[${index}]`, error), isWarning: true });
  }
  return findings;
}

/** Performs an honest answer and waits for the task to be complete. There is a finding if it isn't. */
function solve(learner: Learner, actions: readonly Action[], name: string): { waitedUs: number; finding?: Finding } {
  const errors = actions.map((action) => learner.perform(action)?.stderr.trim()).filter(Boolean);
  const fromUs = learner.cluster.nowUs;
  const failure = learner.finishTask() ? undefined : learner.obstacle();
  const waitedUs = learner.cluster.nowUs - fromUs;
  if (!failure) return { waitedUs };
  const printed = errors.length > 0 ? `, which printed "${errors.join(' ')}"` : '';
  const at = failure.field === 'tests' ? learner.tested?.results.at(-1)?.failure?.at : undefined;
  const what = `${at === undefined ? 'is false' : `fails at steps[${at}]`} after ${name}${printed}`;
  return { waitedUs, finding: findingOf(learner.playthrough.lesson, failure, what) };
}

function attempt(
  learner: Learner,
  actions: readonly Action[],
  waitUs: number,
): { isAccepted: boolean; error?: string | undefined } {
  let error: string | undefined;
  for (const action of actions) {
    const result = learner.perform(action);
    if (result?.exitCode) error ??= `"${describeAction(action)}" fails, so it tests nothing: ${result.stderr.trim()}`;
    if (learner.judge().isDone) return { isAccepted: true };
  }
  const isDecided = (): boolean => learner.judge().isDone || learner.playthrough.visits.at(-1)!.broken !== undefined;
  learner.until(isDecided, waitUs);
  return { isAccepted: learner.judge().isDone, error };
}
