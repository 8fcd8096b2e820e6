import type { Viewer } from '../../../hosts/node/viewers/viewer.ts';
import type { Classroom } from './classroom.ts';
import { deckView } from './deck.ts';
import type { ClassState, ClassStore } from './state.ts';

/** The roster changes with every command, so the teacher gets it at most this often. */
const ROSTER_MS = 200;

/** Keeps the pages up to date on the deck and the class. */
export class Announcer {
  private timer: ReturnType<typeof setTimeout> | undefined;
  private readonly viewers: ReadonlySet<Viewer>;
  private readonly store: ClassStore;
  private readonly classroom: Classroom | undefined;

  constructor(viewers: ReadonlySet<Viewer>, store: ClassStore, classroom: Classroom | undefined) {
    this.viewers = viewers;
    this.store = store;
    this.classroom = classroom;
    store.subscribe((changes) => this.changed(changes));
  }

  connected(viewer: Viewer): void {
    const { seat } = viewer;
    this.sendClass(viewer);
    viewer.send({ type: 'deck', view: deckView(this.store.state, !viewer.readOnly) });
    if (seat?.allowance) seat.allowance.pages++;
    if (seat?.student === undefined) return;
    // A reload repairs a namespace that was deleted, or that couldn't be created while the API server was down.
    void this.classroom!.setUp(seat.student);
    this.sendRosterSoon();
  }

  disconnected({ seat }: Viewer): void {
    if (seat?.allowance) seat.allowance.pages--;
    if (seat?.student !== undefined) this.sendRosterSoon();
  }

  private changed({ slides, position, removed, students, code }: Partial<ClassState>): void {
    if (slides ?? position) {
      const [whole, shown] = [deckView(this.store.state, true), deckView(this.store.state, false)];
      for (const viewer of this.viewers) viewer.send({ type: 'deck', view: viewer.readOnly ? shown : whole });
    }
    if (students ?? code) this.sendRosterSoon();
    if (!removed) return;
    for (const viewer of this.viewers) {
      if (viewer.seat?.member.role !== 'student' || viewer.seat.student !== undefined) continue;
      this.sendClass(viewer);
      viewer.close('removed from the class');
    }
  }

  private sendClass(viewer: Viewer): void {
    if (viewer.seat) viewer.send({ type: 'class', view: this.classroom!.viewOf(viewer.seat.member) });
  }

  private sendRosterSoon(): void {
    this.timer ??= setTimeout(() => {
      this.timer = undefined;
      for (const viewer of this.viewers) if (viewer.seat?.member.role === 'teacher') this.sendClass(viewer);
    }, ROSTER_MS).unref();
  }
}
