import { createStore } from 'zustand/vanilla';
import { keepAwake, store } from '../../../../app/state/index.ts';
import { startSession, whenLoaded } from '../../../../app/state/time/waiting.ts';
import { entryOf, sessionAfter, type TaskStart } from '../../logic/graded/attempt.ts';
import type { GradedTask } from '../../logic/graded/tasks.ts';
import type { Values } from '../../logic/values.ts';
import type { AttemptController } from './attempt-controller.ts';

/** Time spent is counted, and the clock's position saved, this often. */
const TICK_MS = 2_000;

interface TaskSessionState {
  /** The task that the other fields are about. */
  readonly task?: GradedTask;
  /** Known once the task's setup has run. */
  readonly values?: Values;
  readonly isOpen?: boolean;
  readonly error?: string;
}

/** Whether the user's cluster is a server's, which can't be held. */
let returnsToServer = false;

/** Returns to the cluster that was open before the first task's. */
export function leaveTaskCluster(): void {
  const { session, concealment, lesson } = store();
  concealment.set(undefined);
  lesson.setState({ id: '' });
  if (session.next?.detour === 'begin') session.cancel();
  const { held } = session.keeper;
  if (!held) return;
  if (returnsToServer) void store().open('');
  else session.start(held, { detour: 'end', immediate: true });
}

/**
 * Keeps the current task's cluster open on the page, and records the work in it. The cluster is a detour: only the
 * attempt saves it, and the user's own cluster stays as it is.
 */
export class TaskSession {
  readonly state = createStore<TaskSessionState>()(() => ({}));
  private readonly run: AttemptController;
  private opened: { readonly task: GradedTask; readonly start: TaskStart } | undefined;
  /** Counts the requests to open a task. Only the latest one is carried out. */
  private requests = 0;
  /** The real time up to which the open task's time has been counted. */
  private countedAtMs = 0;

  constructor(run: AttemptController) {
    this.run = run;
  }

  /** Returns a function that stops recording. */
  begin(): () => void {
    const { run } = this;
    const record = (run.record = () => this.record());
    const stopLog = store().playback.subscribe(({ done }, before) => done !== before.done && record());
    const stopTasks = run.attempt.subscribe(({ current }, before) => current !== before.current && void this.open());
    const timer = setInterval(() => document.hidden || this.record(TICK_MS / 1_000), TICK_MS);
    const letRest = keepAwake();
    addEventListener('pagehide', record);
    void this.open();
    return () => {
      stopLog();
      stopTasks();
      letRest();
      clearInterval(timer);
      removeEventListener('pagehide', record);
      [this.opened, this.requests] = [undefined, this.requests + 1];
    };
  }

  /** Opens the current task's cluster, as the recorded work left it. */
  async open(): Promise<void> {
    const { run } = this;
    const { task } = run;
    const request = ++this.requests;
    if (this.opened) store().session.clock({ type: 'pause' });
    this.opened = undefined;
    this.state.setState({ task }, true);
    try {
      const start = await run.jobs.start(task.at);
      if (request !== this.requests) return;
      this.state.setState({ values: start.values });
      if (!(await this.show(task, start, () => request === this.requests))) return;
      this.opened = { task, start };
      this.countedAtMs = Date.now();
      this.state.setState({ isOpen: true });
      const next = run.tasks[run.tasks.indexOf(task) + 1];
      // Opening that task reports a failure.
      if (next) run.jobs.start(next.at).catch(() => undefined);
    } catch (error) {
      if (request === this.requests) this.state.setState({ error: (error as Error).message });
    }
  }

  private async show(task: GradedTask, start: TaskStart, isWanted: () => boolean): Promise<boolean> {
    const { session, concealment, lesson } = store();
    await whenLoaded(store());
    if (!isWanted()) return false;
    if (!session.keeper.held || session.isServed) returnsToServer = session.isServed;
    const file = sessionAfter(start, this.run.workOn(task));
    const hasStarted = await startSession(store(), file, { paused: true, detour: 'begin', origin: 'lesson' });
    if (hasStarted) await whenLoaded(store());
    if (!isWanted()) return false;
    if (!hasStarted) throw new Error('');
    // With these, the terminal offers nothing that would give the task away.
    concealment.set({ seed: file.seed, fromUs: start.session.playheadUs });
    lesson.setState({ id: this.run.lesson.id });
    session.clock({ type: 'speed', speed: 1 });
    session.clock({ type: 'play' });
    return true;
  }

  private record(seconds = 0): void {
    const { run, opened } = this;
    const { file, next } = store().session;
    if (!opened || run.phase !== 'work' || next || file.seed !== opened.start.session.seed) return;
    const { task, start } = opened;
    const commands = file.commands.slice(start.session.commands.length);
    const own = { startUs: start.session.playheadUs, endUs: file.playheadUs, commands };
    const work = commands.length === 0 ? run.now.work : { ...run.now.work, [task.step.id]: own };
    const isChanged = commands.length !== (run.workOn(task)?.commands.length ?? 0);
    run[isChanged ? 'change' : 'tick']({ work, seconds: run.now.seconds + seconds, taskSeconds: this.countTime(task) });
  }

  /** Reading the documentation in another tab is part of a task, so this also counts while the page is hidden. */
  private countTime({ step: { id } }: GradedTask): AttemptController['now']['taskSeconds'] {
    const { taskSeconds } = this.run.now;
    const elapsedMs = Math.max(0, Math.min(Date.now(), this.run.deadlineAtMs) - this.countedAtMs);
    this.countedAtMs = Date.now();
    return taskSeconds && { ...taskSeconds, [id]: (entryOf(taskSeconds, id) ?? 0) + elapsedMs / 1_000 };
  }
}
