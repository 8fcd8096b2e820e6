import type { Store } from '../../../app/state/index.ts';
import { SETUP_TERMINAL } from '../logic/actions.ts';
import type { Step } from '../logic/lesson.ts';
import type { Action } from '../logic/schema.ts';
import { waitsForSetup } from '../logic/script.ts';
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
