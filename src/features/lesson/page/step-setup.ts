import type { Store } from '../../../app/state/index.ts';
import { SETUP_TERMINAL } from '../logic/actions.ts';
import type { Step } from '../logic/lesson.ts';
import type { Action } from '../logic/schema.ts';
import { MAX_SETUP_WAIT_US, waitsForSetup } from '../logic/script.ts';
import { type LoadedLesson, textIn } from './course/load.ts';
import { performQuietly } from './perform.ts';

/** Performs a step's `setup` in the page, and follows it to its end. */
export class StepSetup {
  /** How many of its commands aren't in the log yet. */
  pending = 0;
  private running: Action[] = [];
  private startUs = 0;
  private readonly store: Store;

  constructor(store: Store) {
    this.store = store;
  }

  start(actions: readonly Action[]): void {
    const running = (this.running = [...actions]);
    this.pending += actions.length;
    this.startUs = this.store.playback.getState().nowUs;
    for (const action of actions)
      void performQuietly(this.store, action, SETUP_TERMINAL).then(() => running.splice(running.indexOf(action), 1));
  }

  /** When a step stops waiting for a setup that is still running. */
  get deadlineUs(): number | undefined {
    return this.running.length > 0 ? this.startUs + MAX_SETUP_WAIT_US : undefined;
  }

  /** Whether it's too early to show the step. */
  delays(step: Step): boolean {
    return this.pending > 0 || waitsForSetup(step, this.running, this.store.playback.getState().nowUs - this.startUs);
  }
}

/** Saves the lesson's title with its session, and that the first step's setup isn't the learner's work. */
export function labelSession({ session, settings }: Store, lesson: LoadedLesson): void {
  const { title } = textIn(lesson, settings.getState().language);
  session.saved.label(title, lesson.session.commands.length + lesson.steps[0]!.setup.length);
}
