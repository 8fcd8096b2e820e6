import { translate } from '../../../../app/i18n/index.ts';
import { partsOf } from '../../../../app/shell/links/link-name.ts';
import { keep, navigate, pageState, store, type Notice } from '../../../../app/state/index.ts';
import { beforeReplacing } from '../../../../app/state/session/index.ts';
import { canSaveWork } from '../../../../app/state/storage/stored-work.ts';
import { tasksOf } from '../../logic/graded/tasks.ts';
import { isExam, loadLesson, sourcesOf, type LoadedLesson } from '../course/load.ts';
import { readFiles } from '../editor/reading.ts';
import { openCurriculum } from '../exams/open-curriculum.ts';
import { AttemptController } from './attempt-controller.ts';
import { pointsOf } from './attempt-tasks.ts';
import { shownRun } from './shown.ts';
import { type Attempt, findAttempt, keepAsEarlier, latestKey } from './stored-attempt.ts';
import { leaveTaskCluster } from './task-session.ts';

type Subject = Pick<Attempt, 'lesson' | 'student' | 'practiced'>;

/** The `outer` of a run that was opened from the curriculum page. */
const CURRICULUM = 'curriculum';

export const tell = (message: string, more: Partial<Notice> = {}): void =>
  store().tell({ tone: 'info', key: 'refused', params: { message }, ...more });

async function lessonOf({ lesson: source }: Subject): Promise<LoadedLesson | undefined> {
  if (typeof source === 'string') return loadLesson(source).catch(() => undefined);
  const { lesson, translated } = readFiles(source);
  return lesson && { ...lesson, key: lesson.id, translation: translated };
}

/** Each attempt gets other names and values, except in homework. Practice needs no introduction. */
const newAttempt = ({ lesson, student, practiced }: Subject, loaded: LoadedLesson): Attempt => ({
  ...{ lesson, student, practiced },
  seedName: student?.name ?? Math.random().toString(36).slice(2),
  simulationRevision: loaded.session.revision,
  points: pointsOf(loaded),
  startedAtMs: practiced === undefined ? undefined : Date.now(),
  ...{ seconds: 0, taskSeconds: {}, work: {}, answers: {}, hints: {}, flagged: [], scores: {}, changes: 0 },
});

/** Shows a run in place of the page, or with undefined the page again. The run that was shown stays saved. */
export function show(run: AttemptController | undefined): void {
  const before = shownRun.getState();
  before?.record();
  before?.jobs.close();
  if (before) leaveTaskCluster();
  if (run) {
    store().activity.endLesson();
    store().storyPlayer.over();
    store().settings.getState().change({ railTab: '' });
    navigate({ dialog: null, presenting: false });
  }
  keep('kubeglass.attempt', run?.key, 'tab');
  shownRun.setState(run, true);
}

export const closeAttempt = (): void => show(undefined);

/** Continues the attempt that is stored under a key, or else begins one. Leaving it returns to the attempt `outer`. */
export async function openAttempt(key: string, subject: Subject, outer?: string): Promise<void> {
  const lesson = await lessonOf(subject);
  if (!lesson?.graded) return tell(translate('graded')('notLoaded'), { tone: 'error' });
  const { practiced } = subject;
  if (practiced !== undefined && !tasksOf(lesson).some(({ step }) => step.id === practiced))
    return tell(translate('graded')('unknownTask', { name: practiced }), { tone: 'error' });
  shownRun.getState()?.record();
  const stored = findAttempt(key) ?? newAttempt(subject, lesson);
  // Its author may have changed the lesson's tests since.
  const scores = JSON.stringify(stored.lesson) === JSON.stringify(subject.lesson) ? stored.scores : {};
  const run = new AttemptController(key, lesson, { ...stored, lesson: subject.lesson, scores });
  run.outer = outer;
  run.tick({});
  if (run.phase === 'work' && Date.now() >= run.deadlineAtMs) run.finish();
  show(run);
}

/** Opens a stored attempt, if it `isWanted` once its lesson has been downloaded. */
export async function resumeAttempt(key: string, isWanted = () => true): Promise<void> {
  const attempt = findAttempt(key);
  if (typeof attempt?.lesson === 'string') await lessonOf(attempt);
  if (attempt && isWanted()) await openAttempt(key, attempt);
}

/** Opens `#exam=cka`, `#exam=cka/TASK` to practice one task, or `#curriculum=cka`. */
export async function openExamLink(opens: string): Promise<void> {
  const link = partsOf(opens);
  const [name = '', practiced] = link.name.toLowerCase().split(/\/(.+)?/);
  const lesson = `exam-${name}`;
  if (!isExam(lesson)) return tell(translate('graded')('unknownExam', { name }), { tone: 'error' });
  if (link.kind === 'curriculum') return openCurriculum(name);
  const outer = pageState.getState().dialog === 'curriculum' ? CURRICULUM : undefined;
  await openAttempt(practiced === undefined ? lesson : `${lesson}/${practiced}`, { lesson, practiced }, outer);
}

/** Opens a graded lesson from a file, a link or the editor. */
export async function openOwnLesson({ key, id, revision }: LoadedLesson): Promise<void> {
  const { source, translation = '' } = (await sourcesOf(key))!;
  await openAttempt(`own:${id}@${revision}`, { lesson: { source, translation } });
}

export const practice = ({ key, now: { lesson } }: AttemptController, practiced: string): Promise<void> =>
  openAttempt(`${latestKey(key)}/${practiced}`, { lesson, practiced }, key);

/** Goes back to where the run was opened. A notice leads back to one that isn't finished. */
export function leave(run: AttemptController): void {
  if (run.outer !== undefined && run.outer !== CURRICULUM) return void resumeAttempt(run.outer);
  show(undefined);
  if (run.outer === CURRICULUM) openCurriculum();
  const action = { label: 'goBack', run: () => void resumeAttempt(run.key) } as const;
  const isTimed = run.limitMs !== undefined;
  if (run.phase === 'work' && run.now.practiced === undefined)
    tell(translate('graded')(!canSaveWork() ? 'notSaved' : isTimed ? 'left.timed' : 'left.saved'), { action });
}

/**
 * Replaces an attempt with a new one, which has other names and values. A finished attempt stays in the list of scores.
 * For any other, a notice offers to undo this.
 */
export function startOver(run: AttemptController): void {
  run.checkStale();
  if (run.isStale.getState()) return;
  const isFinished = run.phase === 'end';
  if (isFinished && !keepAsEarlier(run.key, run.now))
    return tell(translate('graded')('scores.noRoom'), { tone: 'error' });
  const replace = (attempt: Attempt): void => {
    const current = shownRun.getState();
    current?.record();
    const changes = (findAttempt(run.key)?.changes ?? 0) + 1;
    void lessonOf(attempt).then((lesson) => {
      const next = new AttemptController(run.key, lesson!, { ...attempt, changes });
      next.outer = run.outer;
      show(next);
      next.change({});
    });
  };
  run.record();
  replace(newAttempt(run.now, run.original));
  beforeReplacing(run.now, {
    isWork: () => !isFinished && run.tasks.some((task) => run.isTouched(task)),
    keep: (old) => tell(translate('graded')('startedOver'), { action: { label: 'undo', run: () => replace(old) } }),
  });
}
