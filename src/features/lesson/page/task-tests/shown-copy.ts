import type { Store } from '../../../../app/state/index.ts';
import { isPrefix } from '../../../../app/state/time/branches.ts';
import { when, whenLoaded } from '../../../../app/state/time/waiting.ts';
import type { SessionFile } from '../../../../protocol/index.ts';

/**
 * A copy of a cluster that the stage can draw, on a host of its own. A new one replays the whole session, which takes
 * seconds. One that was opened ahead of time only has to run on from where it is.
 */
export class ShownCopy {
  readonly store: Store;
  /** The session that it has reached or is on its way to. */
  private target: SessionFile;
  private arrival: Promise<void>;

  constructor(page: Store, session: SessionFile) {
    this.store = page.sibling();
    this.target = session;
    if (page.world.isConcealed) this.store.concealment.set({ seed: session.seed, fromUs: page.concealment.fromUs });
    this.store.session.start(session, { paused: true });
    this.arrival = whenLoaded(this.store);
  }

  /**
   * Runs on to the end of a session. Returns false, and does nothing, if it's already past that or on another branch.
   * A host samples its processes only when it reports, so `stopsUs` lists the times at which they must be up to date.
   */
  runOn(session: SessionFile, stopsUs: readonly number[] = []): boolean {
    const { commands, playheadUs } = this.target;
    const added = session.commands.slice(commands.length);
    if (!isPrefix(commands, session.commands) || playheadUs > (added[0]?.atUs ?? session.playheadUs)) return false;
    this.target = session;
    const stops = [...stopsUs, session.playheadUs].map((atUs) => ({ atUs, command: undefined }));
    this.arrival = this.arrival.then(async () => {
      for (const { atUs, command } of [...added, ...stops].sort((one, other) => one.atUs - other.atUs)) {
        await this.reach(atUs);
        // It's rejected if the copy is closed before it ends.
        if (command) this.store.session.command(command).catch(() => undefined);
      }
    });
    return true;
  }

  close(): void {
    this.store.concealment.set(undefined);
    this.store.session.close();
  }

  private reach(toUs: number): Promise<void> {
    this.store.session.clock({ type: 'advance', toUs });
    return when(this.store, ({ nowUs }) => nowUs >= toUs);
  }
}
