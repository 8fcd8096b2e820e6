import { actionOf, describeAction } from '../actions.ts';
import { findObjects } from '../conditions/objects.ts';
import { isTask, plainText, type Lesson } from '../lesson.ts';
import type { Failure } from '../playthrough.ts';
import { findingAt, say, warning, withGuess, type Finding, type Wording } from '../review/finding.ts';
import type { Action } from '../schema.ts';
import { fill, fillAll } from '../values.ts';
import { checkGradedLesson } from './graded.ts';
import { misspelledKinds, queryGuess } from './guesses.ts';
import { Learner, SECOND_US, type Log } from './learner.ts';
import { withSetupFailures } from './setup.ts';

/** A rejected action gets as long as the slowest honest answer needed, and this much more. */
const REJECT_MARGIN_US = 20 * SECOND_US;
const ACCEPTS_FAKE = say(
  'completes the task; add a `keep` condition or a test',
  '과제를 통과합니다. `keep` 조건이나 테스트를 추가하세요',
);
const NOT_DESCRIBED = say('matches no entry of `solvedBy`', '`solvedBy`의 어느 항목에도 해당하지 않습니다');

const isUndescribed = ({ playthrough }: Learner): boolean => playthrough.visits.at(-1)!.solvedBy?.length === 0;

/** The finding for a condition or value that failed. */
export function findingOf({ playthrough, cluster }: Learner, failure: Failure, what: Wording): Finding {
  const { field, index, found } = failure;
  const step = playthrough.lesson.steps[failure.step]!;
  const path = typeof index === 'number' ? `${field}[${index}]` : index === '' ? field : `${field}.${index}`;
  const query =
    field === 'values'
      ? step.values![index]
      : field === 'tests' || field === 'message'
        ? {}
        : step[field][Number(index)];
  const name = field === 'tests' ? `"${step.tests[Number(index)]!.name}" ` : '';
  const wording = say(
    `${name}${what.message} (found: ${found})`,
    `${name}${what.korean ?? what.message}(결과: ${found})`,
  );
  const guess = queryGuess(fillAll(query ?? {}, playthrough.values), cluster.tables);
  return findingAt(step.lineOf(path), path, withGuess(wording, guess));
}

/**
 * Plays a lesson with its solutions and its buttons, and tries each of its `accepts` and `rejects` in a copy. `onStep`
 * is called with the index of each step before it's played.
 */
export function checkLesson(lesson: Lesson, log: Log, onStep?: (index: number) => void): readonly Finding[] {
  const misspelled = misspelledKinds(lesson);
  if (misspelled.length > 0) return misspelled;
  if (lesson.graded) return checkGradedLesson(lesson, log, onStep);
  const learner = new Learner(lesson, log);
  return withSetupFailures(learner, playSteps(learner, log, onStep));
}

function playSteps(learner: Learner, log: Log, onStep?: (index: number) => void): Finding[] {
  const { lesson } = learner.playthrough;
  const findings: Finding[] = [];
  for (const [at, step] of lesson.steps.entries()) {
    onStep?.(at);
    const approach = learner.next();
    if (approach.state === 'stuck') {
      const what = approach.timedOut
        ? say('timed out', '제한 시간 안에 참이 되지 않습니다')
        : say("isn't true when the step starts", '단계가 시작될 때 참이 아닙니다');
      return [...findings, findingOf(learner, approach.failure, what)];
    }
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
    const outcome = result && `${result.exitCode}: ${result.stderr.trim()}`;
    const wording = outcome
      ? say(`the command exits with ${outcome}`, `명령의 종료 코드가 예상과 다릅니다. 종료 코드 ${outcome}`)
      : say("the command doesn't end", '명령이 끝나지 않습니다');
    return [warning(findingAt(block.line, '', wording))];
  });
}

function missingFromManifest(learner: Learner): Finding[] {
  const { step, cluster, playthrough } = learner;
  const { objects = [], file } = fillAll(step.manifest ?? {}, playthrough.values);
  const missing = objects.filter((name) => findObjects(cluster.tables, name).length === 0);
  if (file && learner.fork(cluster.session, playthrough.visits).perform(`test -f ~/${file}`)?.exitCode)
    missing.push(file);
  return missing.map((name) =>
    findingAt(
      step.lineOf('manifest'),
      'manifest',
      say(`\`${name}\` doesn't exist when the step starts`, `단계가 시작될 때 없습니다: \`${name}\``),
    ),
  );
}

function checkTask(learner: Learner): Finding[] {
  const { step } = learner;
  const finding = (field: string, what: Wording): Finding => ({
    ...findingAt(step.lineOf(field), field, what),
    maySolve: true,
  });
  const before = learner.judge();
  if (before.broken)
    return [findingOf(learner, before.broken, say("doesn't hold before the solution", '풀이 전부터 거짓입니다'))];
  const findings = [...missingFromManifest(learner), ...pressButtons(learner)];
  const obstacle = learner.obstacle();
  const { isSettling, remark } = learner.judge();
  if (before.isDone || !obstacle || (isSettling && step.tests.length === 0))
    return [finding('check', say('is already true before the solution', '풀이 전부터 참입니다'))];
  if (step.solution.length === 0)
    return [finding('check', say("has no `solution`, so it can't be tested", '`solution`이 없어 검사할 수 없습니다'))];
  if (remark >= 0)
    findings.push(
      warning(finding(`remarks[${remark}]`, say('applies before any mistake', '실수하기 전에도 표시됩니다'))),
    );
  for (const index of learner.playthrough.solvedBy(learner.cluster) ?? [])
    findings.push(
      warning(finding(`solvedBy[${index}]`, say('applies before any change', '아무것도 바꾸기 전에도 해당합니다'))),
    );
  const [{ session }, { visits }] = [learner.cluster, learner.playthrough];
  const solved = solve(learner, step.solution);
  if (solved.finding) return [...findings, solved.finding];
  if (isUndescribed(learner)) findings.push(warning(finding('solution', NOT_DESCRIBED)));
  const accepted = step.accepts.map((actions, index) => {
    const copy = learner.fork(session, visits);
    const result = solve(copy, actions, `accepts[${index}]`);
    if (isUndescribed(copy)) findings.push(warning(finding(`accepts[${index}]`, NOT_DESCRIBED)));
    return result;
  });
  findings.push(...accepted.flatMap((one) => (one.finding ? { ...one.finding, maySolve: true } : [])));
  const waitUs = Math.max(...[solved, ...accepted].map((one) => (one.finding ? 0 : one.waitedUs))) + REJECT_MARGIN_US;
  for (const [index, actions] of step.rejects.entries()) {
    const { isAccepted, error } = attempt(learner.fork(session, visits), actions, waitUs);
    if (isAccepted) findings.push(finding(`rejects[${index}]`, ACCEPTS_FAKE));
    else if (error) findings.push(warning(finding(`rejects[${index}]`, error)));
  }
  return findings;
}

/** Performs an honest answer and waits for the task to be complete. There is a finding if it isn't. */
function solve(learner: Learner, actions: readonly Action[], name?: string): { waitedUs: number; finding?: Finding } {
  const errors = actions.map((action) => learner.perform(action)?.stderr.trim()).filter(Boolean);
  const fromUs = learner.cluster.nowUs;
  const failure = learner.finishTask() ? undefined : learner.obstacle();
  const waitedUs = learner.cluster.nowUs - fromUs;
  if (!failure) return { waitedUs };
  const printed = errors.length > 0 ? `, which printed "${errors.join(' ')}"` : '';
  const at = failure.field === 'tests' ? learner.tested?.results.at(-1)?.failure?.at : undefined;
  const what = say(
    `${at === undefined ? 'is false' : `fails at steps[${at}]`} after ${name ?? 'the solution'}${printed}`,
    `${name ?? '풀이'} 실행 후에도 ${at === undefined ? '거짓입니다' : `steps[${at}]에서 실패합니다`}${printed && `. 출력: "${errors.join(' ')}" `}`,
  );
  return { waitedUs, finding: findingOf(learner, failure, what) };
}

function attempt(
  learner: Learner,
  actions: readonly Action[],
  waitUs: number,
): { isAccepted: boolean; error?: Wording | undefined } {
  let error: Wording | undefined;
  for (const action of actions) {
    const result = learner.perform(action);
    if (result?.exitCode)
      error ??= say(
        `"${describeAction(action)}" fails, so it tests nothing: ${result.stderr.trim()}`,
        `"${describeAction(action)}" 명령이 실패하므로 아무것도 검사하지 못합니다: ${result.stderr.trim()}`,
      );
    if (learner.judge().isDone) return { isAccepted: true };
  }
  const isDecided = (): boolean => learner.judge().isDone || learner.playthrough.visits.at(-1)!.broken !== undefined;
  learner.until(isDecided, waitUs);
  return { isAccepted: learner.judge().isDone, error };
}
