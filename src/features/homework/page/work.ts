import { revisionFor, type Work } from '../logic/hand-in.ts';
import { continuesLog, hasAnswersOf, type Lesson, lessonFor } from '../../lesson/logic/index.ts';
import { parseSessionFile } from '../../../protocol/sessions/session-file.ts';
import type { Assigned } from './assigned.ts';
import { keepSet, workIn, workKey } from './assigned-work.ts';
import { findHomework, keepIfDiffers, storedHomework, type Homework } from './kept-homework.ts';
import { activePlayer, type LoadedLesson, type Player } from '../../lesson/page/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import { navigate, store, type Notice } from '../../../app/state/index.ts';
import { commonPastUs } from '../../../app/state/time/branches.ts';
import { beforeReplacing } from '../../../app/state/session/index.ts';
import type { LessonFiles } from '../../lesson/page/editor/index.ts';
import { StorageWarning } from '../../../app/state/storage/storage-warning.ts';
import { canSaveWork, type StoredWork } from '../../../app/state/storage/stored-work.ts';
import { enterActivity } from '../../../app/state/activities/activity-switch.ts';

/** Time spent is counted, and the clock's position saved, this often. */
const TICK_MS = 2_000;

const tell = (message: string, more: Partial<Notice>): void =>
  store().tell({ tone: 'info', key: 'refused', params: { message }, ...more });

/** The key of the homework whose cluster is being prepared. */
let opening: string | undefined;

/** Starts a student's homework, or continues it if this browser has work under that name. */
export function startHomework(lesson: Lesson, files: LessonFiles, name: string, set?: Assigned): void {
  const key = workKey(lesson, name, set);
  const stored = workIn(lesson, name, set);
  const isOpen = store().activity.current.lesson === key && stored?.inherited === findHomework(key)?.inherited;
  if (isOpen && !isOutOfDate(key)) return;
  if (stored) keepIfDiffers(key, stored);
  const empty = { name, commands: [], nowUs: 0, visits: [], answers: {}, hints: {}, seconds: 0 };
  const translation = files.translation.trim() === '' ? undefined : files.translation;
  const homework = { ...stored, source: files.source, translation, set: set && keepSet(set) };
  openWork(key, lessonFor(lesson, name), { ...homework, work: stored?.work ?? empty });
}

/** Whether the stored work has anything that this tab's cluster or guide lacks, because it was done in another tab. */
function isOutOfDate(key: string): boolean {
  const work = findHomework(key)?.work;
  if (!work) return false;
  const { commands, playheadUs } = store().session.file;
  const { visits, answers } = activePlayer.getState().player?.place ?? work;
  return (
    !continuesLog(commands, work.commands) ||
    playheadUs < (work.visits.at(-1)?.us ?? 0) ||
    visits.length < work.visits.length ||
    !hasAnswersOf({ ...work, answers }, work)
  );
}

/** Opens the stored work if this tab's copy of it is out of date. Returns whether it was. */
export function catchUp(lesson: LoadedLesson): boolean {
  if (!isOutOfDate(lesson.key)) return false;
  if (opening === undefined) openWork(lesson.key, lesson, findHomework(lesson.key)!);
  return true;
}

/** For homework that was just read from storage, and so can't be out of date. */
function currentStorage(key: string): StoredWork {
  const stored = storedHomework(key);
  stored.read();
  return stored;
}

function openWork(key: string, { session }: Lesson, homework: Homework, stored = currentStorage(key)): void {
  const { commands, nowUs, visits } = homework.work;
  const revision = revisionFor(session, homework.work);
  const saved = visits.length > 0 ? parseSessionFile({ ...session, revision, commands, playheadUs: nowUs }) : undefined;
  const opened = saved?.ok ? homework : { ...homework, work: { ...homework.work, visits: [], answers: {} } };
  // If this fails, the recorder's first save warns the student.
  stored.write(() => JSON.stringify(opened));
  opening = key;
  const { notices, dismiss } = store().notices.getState();
  for (const { id, params } of notices) if (params['message'] === translate('homework')('work.behind')) dismiss(id);
  store().activity.endLesson();
  navigate({ mode: 'stage' });
  // The lesson starts the clock itself.
  void enterActivity(store(), { kind: 'homework', lesson: key }, saved?.ok ? saved.value : session, { paused: true });
}

/** Saves a student's work while they play its lesson, and counts their hints and time. */
export class WorkRecorder {
  private readonly player: Player;
  private homework: Homework;
  /** It hasn't read the stored work, because a reloaded tab continues its own cluster, which may be behind. */
  private readonly stored: StoredWork;
  private readonly warning = new StorageWarning((notice) => store().tell(notice));
  private isBehind = false;

  constructor(player: Player, homework: Homework) {
    this.player = player;
    this.homework = homework;
    this.stored = storedHomework(player.lesson.key);
  }

  /** Returns a function that stops recording. */
  start(): () => void {
    const stopSteps = this.player.state.subscribe(({ at }, before) =>
      at < 0 && before.at >= 0 ? this.offerUndo() : void this.save(),
    );
    const stopLog = store().playback.subscribe(({ done, branch, seed }, before) => {
      // A replay can't confirm steps that were passed on another branch.
      if (branch !== before.branch && seed === before.seed)
        this.player.forgetAfter(commonPastUs(this.homework.work.commands, store().session.file.commands));
      if (done !== before.done) this.save();
    });
    const timer = setInterval(() => document.hidden || this.tick(TICK_MS / 1_000), TICK_MS);
    const onHide = (): void => this.tick(0);
    addEventListener('pagehide', onHide);
    opening = undefined;
    this.save();
    return () => {
      stopSteps();
      stopLog();
      clearInterval(timer);
      removeEventListener('pagehide', onHide);
    };
  }

  /** Saves the work as it is now, and returns it. While another cluster is open or loading, it returns the last one. */
  save(): Work {
    const { session, playback } = store();
    const { lesson, visits, step, state } = this.player;
    const { at, answers, hints: opened, left } = state.getState();
    const { seed, nowUs, progress } = playback.getState();
    const { work } = this.homework;
    if (at < 0 || left || progress || seed !== lesson.session.seed || nowUs < visits.at(-1)!.us) return work;
    // A hint that was read stays read after a rewind.
    const hints = opened > (work.hints[step!.id] ?? 0) ? { ...work.hints, [step!.id]: opened } : work.hints;
    const { commands, playheadUs, revision: simulationRevision } = session.file;
    const current = {
      ...work,
      simulationRevision,
      commands,
      nowUs: Math.max(nowUs, playheadUs),
      visits,
      answers,
      hints,
    };
    this.homework = { ...this.homework, work: current };
    this.write();
    return current;
  }

  /** The work to hand in. If another tab has taken it further, this opens that work instead and returns undefined. */
  workToHandIn(): Work | undefined {
    const work = this.save();
    if (!this.isBehind) return work;
    this.openStored();
    tell(translate('homework')('work.caughtUp'), {});
    return undefined;
  }

  noteViolation(violation: Homework['violation']): void {
    this.homework = { ...this.homework, violation };
  }

  /** Call this when the student leaves the lesson. */
  offerReturn(): void {
    if (opening !== undefined) return;
    tell(translate('homework')(canSaveWork() ? 'work.left' : 'work.notSaved'), {
      action: { label: 'goBack', run: () => this.openStored() },
    });
  }

  private openStored(): void {
    const { lesson } = this.player;
    openWork(lesson.key, lesson, findHomework(lesson.key) ?? this.homework);
  }

  private write(): void {
    const t = translate('homework');
    const outcome = this.stored.write(() => JSON.stringify(this.homework));
    this.warning.report(outcome === 'failed', { key: 'refused', params: { message: t('work.notSaved') } });
    if (outcome === 'behind' && !this.isBehind && opening === undefined)
      tell(t('work.behind'), { tone: 'error', action: { label: 'open', run: () => this.openStored() } });
    this.isBehind = outcome === 'behind';
  }

  private tick(seconds: number): void {
    const { work } = this.homework;
    // An idle tab must not overwrite what the student has since done in another one.
    const stored = findHomework(this.player.lesson.key)?.work ?? work;
    if (stored.commands.length !== work.commands.length || stored.visits.length !== work.visits.length) return;
    if (!this.player.isAtEnding)
      this.homework = { ...this.homework, work: { ...work, seconds: work.seconds + seconds } };
    this.save();
  }

  private offerUndo(): void {
    const { lesson } = this.player;
    beforeReplacing(this.homework, {
      isWork: ({ work }) => work.visits.length > 1 || work.commands.length > lesson.session.commands.length,
      keep: (homework) => {
        const run = (): void => {
          const { hints, seconds } = this.homework.work;
          openWork(lesson.key, lesson, { ...homework, work: { ...homework.work, hints, seconds } }, this.stored);
        };
        tell(translate('homework')('work.startedOver'), { action: { label: 'undo', run }, stays: true });
      },
    });
  }
}
