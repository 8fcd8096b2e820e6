import { type ChangedExit, firstChangedExit } from '../../../protocol/sessions/differences.ts';
import type { LoggedCommand } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import {
  durationUs,
  entryOf,
  type GradedTask,
  type Lesson,
  scoreWithoutReplay,
  SETUP_TERMINAL,
  type TaskScore,
  tasksOf,
  type TaskWork,
  TEST_TERMINAL,
  type Values,
} from '../../lesson/logic/index.ts';
import { TaskCluster } from '../../lesson/logic/headless.ts';
import { type HandIn, isFromOtherVersion, versionNote } from './hand-in.ts';
import { firstViolation } from './means.ts';
import type { Grade, Note, Score } from './result.ts';

/** The page counts time in steps, so it can report a little more than the limit. */
const GRACE_US = 10_000_000;

const usesHiddenTerminal = ({ command }: LoggedCommand): boolean =>
  'terminal' in command && [SETUP_TERMINAL, TEST_TERMINAL].includes(command.terminal!);

/** The first means in a replayed task that the lesson doesn't allow. Students can't see which tools a solution uses. */
function violationIn(lesson: Lesson, { step }: GradedTask, { cluster, start }: TaskCluster): string | undefined {
  const alone: Lesson = {
    ...lesson,
    allow: ['ssh', 'etcdctl', ...(lesson.allow ?? [])],
    session: start.session,
    steps: [{ ...step, setup: [] }],
    text: { ...lesson.text, steps: [] },
  };
  const visits = [{ us: start.session.playheadUs, values: start.values }];
  return firstViolation(alone, visits, cluster.session.commands, cluster)?.means;
}

interface TaskResult {
  readonly score: TaskScore;
  readonly means?: string;
  /** The first command that ended differently, if that may be why the task lost points. */
  readonly changedExit?: ChangedExit | undefined;
  /** Absent if the student skipped the task. */
  readonly values?: Values;
}

function gradeTask(lesson: Lesson, task: GradedTask, handIn: HandIn): TaskResult {
  const { id } = task.step;
  const work = entryOf(handIn.tasks ?? {}, id);
  const answer = entryOf(handIn.answers, id);
  const known = scoreWithoutReplay(task.step, work, answer);
  if (known) return { score: known, ...(answer !== undefined && { values: {} }) };
  if (work!.commands.some(usesHiddenTerminal))
    return { score: { points: 0, criteria: [] }, means: 'setup', values: {} };
  const cluster = new TaskCluster(lesson, task.at);
  if (cluster.failure) throw new Error(`${id}: ${cluster.failure.field}: ${cluster.failure.found}`);
  cluster.replay(work!);
  const means = violationIn(lesson, task, cluster);
  const score = cluster.score();
  const { values, session } = cluster.start;
  if (means !== undefined) return { score: { ...score, points: 0 }, means, values };
  if (score.points === task.step.points) return { score, values };
  const replayed = cluster.cluster.session.commands.slice(session.commands.length);
  return { score, values, changedExit: firstChangedExit(work!.commands, replayed, { isComplete: true }) };
}

/** A task's clock runs in real time, and only while the task is shown. */
function isLate({ graded }: Lesson, work: readonly TaskWork[], seconds: number): boolean {
  const workedUs = work.reduce((sum, { startUs, commands }) => sum + (commands.at(-1)?.atUs ?? startUs) - startUs, 0);
  const limit = graded!.timeLimit;
  return limit !== undefined && Math.max(workedUs, seconds * SECOND_US) > durationUs(limit) + GRACE_US;
}

/** Scores each task of a graded lesson in its own cluster, with the original's tests and answers. */
export function gradeTasks(lesson: Lesson, handIn: HandIn): Grade {
  const { exam, hints: offersHints = true } = lesson.graded!;
  const results = tasksOf(lesson).map((task) => ({
    step: task.step,
    ...gradeTask(lesson, task, handIn),
    opened: entryOf(handIn.hints, task.step.id) ?? 0,
    hints: offersHints && !exam ? (task.step.hints?.length ?? 0) : 0,
  }));
  const complete = (some: typeof results): Score => ({
    passed: some.filter(({ step, score }) => score.points === step.points).length,
    total: some.length,
  });
  const work = results.flatMap(({ step }) => entryOf(handIn.tasks ?? {}, step.id) ?? []);
  const reason: Note['reason'] = isFromOtherVersion(handIn) ? 'taskUnconfirmed' : 'taskDiffers';
  const notes: (Note | false)[] = [
    ...results.map(({ changedExit }, step) => changedExit !== undefined && { reason, step, changedExit }),
    ...results.map(
      ({ means }, step) => means !== undefined && { reason: 'taskNotAllowed' as const, step, detail: means },
    ),
    isLate(lesson, work, handIn.seconds) && { reason: 'late' },
    versionNote(handIn),
  ];
  return {
    scores: Object.fromEntries(results.map(({ step, score }) => [step.id, score])),
    attempted: Object.fromEntries(results.flatMap(({ step, values }) => (values ? [[step.id, values]] : []))),
    steps: complete(results),
    tasks: complete(results.filter(({ step }) => !step.choices)),
    answers: complete(results.filter(({ step }) => step.choices)),
    hints: results.reduce((sum, { opened, hints }) => sum + Math.min(opened, hints), 0),
    solutions: results.filter(({ opened, hints }) => opened > hints).length,
    seconds: handIn.seconds,
    notes: notes.filter((note) => note !== false),
    commands: work.flatMap(({ commands }) => commands),
  };
}
