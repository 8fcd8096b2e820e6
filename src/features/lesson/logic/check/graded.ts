// `lesson check` for a graded lesson. Each answer is tried in a new cluster of its task.
import { describeAction } from '../actions.ts';
import { matchesText } from '../conditions/history.ts';
import type { Criterion } from '../graded/attempt.ts';
import { TaskCluster } from '../graded/task-cluster.ts';
import { type GradedTask, tasksOf } from '../graded/tasks.ts';
import type { Lesson } from '../lesson.ts';
import { findingAt, say, warning, withGuess, type Finding, type Wording } from '../review/finding.ts';
import type { Action } from '../schema.ts';
import { fillAll } from '../values.ts';
import { queryGuess } from './guesses.ts';
import type { Log } from './learner.ts';
import { failureAt, hasFailed, scenarioFailures } from './setup.ts';

/** A finding quotes this many characters from the end of a command's output. */
const MAX_FOUND = 600;

const pathOf = ({ field, index }: Criterion): string => `${field}[${index}]`;

const foundBy = ({ failure, found = '' }: Criterion): string =>
  failure ? `steps[${failure.at}]: ${failure.found}` : found;

class TaskCheck {
  private readonly lesson: Lesson;
  private readonly task: GradedTask;
  private readonly log: Log;

  constructor(lesson: Lesson, task: GradedTask, log: Log) {
    [this.lesson, this.task, this.log] = [lesson, task, log];
  }

  findings(): Finding[] {
    const { id, choices, solution, accepts, rejects } = this.task.step;
    const untouched = this.newCluster();
    this.log(`\n## ${id}`);
    for (const [name, value] of Object.entries(untouched.start.values)) this.log(`{{${name}}} = ${value}`);
    const setup = this.setupFindings(untouched);
    if (setup.length > 0) return setup;
    if (choices) return this.diagnose();
    if (solution.length === 0)
      return [
        this.finding('points', say("has no `solution`, so it can't be tested", '`solution`이 없어 검사할 수 없습니다')),
      ];
    return [
      ...this.doNothing(untouched),
      ...this.diagnose(),
      ...this.accept(solution, 'solution'),
      ...accepts.flatMap((actions, index) => this.accept(actions, `accepts[${index}]`)),
      ...rejects.flatMap((actions, index) => this.reject(actions, `rejects[${index}]`)),
    ];
  }

  private setupFindings({ cluster, setupResults, failure }: TaskCluster): Finding[] {
    const { session, lineOf } = this.task.step;
    const findings = [
      ...scenarioFailures(session ? { session, lineOf } : this.lesson, cluster.replayed),
      ...setupResults.flatMap((result, index) => {
        const field = `setup[${index}]`;
        if (!result) return this.finding(field, say("the command doesn't end", '명령이 끝나지 않습니다'));
        return hasFailed(result) ? failureAt(lineOf(field), field, result) : [];
      }),
    ];
    if (!failure || findings.length > 0) return findings;
    const { field, found } = failure;
    return [
      this.finding(field, say(`fails after the setup (found: ${found})`, `준비 후에 실패합니다(결과: ${found})`)),
    ];
  }

  private doNothing(untouched: TaskCluster): Finding[] {
    const free = say(
      'earns points for doing nothing; make it a `keep` condition, or part of a test that needs the work',
      '아무것도 하지 않아도 점수를 받습니다. `keep` 조건으로 옮기거나, 풀이가 필요한 테스트에 넣으세요',
    );
    return this.attempt(untouched, [], 'doing nothing').criteria.flatMap((criterion) => {
      if (criterion.field !== 'keep') return criterion.passed ? this.finding(pathOf(criterion), free) : [];
      const found = foundBy(criterion);
      const broken = say(
        `doesn't hold before the solution (found: ${found})`,
        `풀이 전부터 거짓입니다(결과: ${found})`,
      );
      return criterion.passed ? [] : this.finding(pathOf(criterion), broken);
    });
  }

  private diagnose(): Finding[] {
    if (!this.task.step.diagnosis) return [];
    const task = this.newCluster();
    const entries = fillAll(this.task.step.diagnosis, task.start.values);
    this.log('(diagnosis)');
    return task.diagnose().flatMap(({ command, output }, index) => {
      this.log(`$ ${command}\n${output}`.trimEnd());
      const entry = entries[index]!;
      if (typeof entry === 'string' || matchesText(entry.output, output)) return [];
      const found = JSON.stringify(output.slice(-MAX_FOUND));
      const wording = say(
        `doesn't print what \`output\` expects (found: ${found})`,
        `출력이 \`output\`과 맞지 않습니다(결과: ${found})`,
      );
      return this.finding(`diagnosis[${index}]`, wording);
    });
  }

  private accept(actions: readonly Action[], name: string): Finding[] {
    const task = this.newCluster();
    const { criteria, errors } = this.attempt(task, actions, name);
    const printed = errors.length > 0 ? `; ${errors.join(' ')}` : '';
    return criteria.flatMap((criterion) => {
      const { field, index, passed } = criterion;
      if (passed) return [];
      const found = foundBy(criterion) + printed;
      const query = field === 'tests' ? {} : fillAll(this.task.step[field][index]!, task.start.values);
      const wording = say(`fails after ${name} (found: ${found})`, `${name} 실행 후에도 실패합니다(결과: ${found})`);
      return this.finding(pathOf(criterion), withGuess(wording, queryGuess(query, task.cluster.tables)));
    });
  }

  private reject(actions: readonly Action[], name: string): Finding[] {
    const { criteria, errors } = this.attempt(this.newCluster(), actions, name, true);
    const earnsAll = say(
      'earns all points; add a `keep` condition or a test',
      '만점을 받습니다. `keep` 조건이나 테스트를 추가하세요',
    );
    if (criteria.every(({ passed }) => passed)) return [this.finding(name, earnsAll)];
    const fails = say(
      `fails, so it tests nothing: ${errors[0]}`,
      `실패하므로 아무것도 검사하지 못합니다: ${errors[0]}`,
    );
    return errors.length > 0 ? [warning(this.finding(name, fails))] : [];
  }

  private attempt(task: TaskCluster, actions: readonly Action[], name: string, stopsEarly = false) {
    this.log(`(${name})`);
    const errors = actions.flatMap((action) => {
      const command = describeAction(fillAll(action, task.start.values));
      const result = task.perform(action);
      this.log(`$ ${command}\n${result?.stdout ?? ''}${result?.stderr ?? ''}`.trimEnd());
      return result?.exitCode === 0 ? [] : `"${command.split('\n')[0]}": ${result?.stderr.trim() ?? 'interrupted'}`;
    });
    const { points, criteria } = task.score({ stopsEarly });
    for (const one of criteria)
      this.log(`${pathOf(one)}: ${one.passed ? 'passed' : `failed (found: ${foundBy(one)})`}`);
    if (!stopsEarly) this.log(`${points} of ${this.task.step.points} points`);
    return { criteria, errors };
  }

  private newCluster(): TaskCluster {
    return new TaskCluster(this.lesson, this.task.at);
  }

  private finding(field: string, wording: Wording): Finding {
    return findingAt(this.task.step.lineOf(field), field, wording);
  }
}

/** Each task's solution and `accepts` must earn all of its points, its `rejects` fewer, and doing nothing none. */
export function checkGradedLesson(lesson: Lesson, log: Log, onStep?: (index: number) => void): Finding[] {
  const copy = say(
    "this is the students' copy, which has no answers; use the original",
    '정답이 빠진 학생용 사본입니다. 원본을 사용하세요',
  );
  if (lesson.graded!.handedOut) return [findingAt(lesson.lineOf('graded'), 'graded.handedOut', copy)];
  const findings = tasksOf(lesson).flatMap((task) => (onStep?.(task.at), new TaskCheck(lesson, task, log).findings()));
  // Tasks that share the lesson's scenario share its mistakes.
  return [...new Map(findings.map((finding) => [`${finding.line} ${finding.message}`, finding])).values()];
}
