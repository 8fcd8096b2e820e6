import type { ConnectedPage } from '../../../hosts/node/plugin.ts';
import type { Classroom, Member } from './classroom.ts';
import { askedPhase, deckView } from './deck.ts';
import { ClassSeat } from './seat.ts';
import type { ClassState, ClassStore } from './state.ts';

/** The class changes with every command, so a page gets it at most this often. */
const SEND_EVERY_MS = 200;

/** Keeps the pages up to date on the deck and the class. */
export class Announcer {
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** The phase of the current slide's poll that the pages know, as JSON. */
  private phase: string;
  private readonly pages = new Map<ConnectedPage, ClassSeat | undefined>();
  private readonly due = new Set<Member['role']>();
  private readonly store: ClassStore;
  private readonly classroom: Classroom | undefined;

  constructor(store: ClassStore, classroom: Classroom | undefined) {
    this.store = store;
    this.classroom = classroom;
    this.phase = JSON.stringify(askedPhase(store.state) ?? {});
    store.subscribe((changes) => this.changed(changes));
  }

  connected(page: ConnectedPage): void {
    const seat = page.seat instanceof ClassSeat ? page.seat : undefined;
    this.pages.set(page, seat);
    this.sendClass(page);
    if (seat?.mayWatch !== false) page.send({ type: 'deck', view: deckView(this.store.state, !page.readOnly) });
    if (seat?.allowance) seat.allowance.pages++;
    if (seat?.student === undefined) return;
    // A reload repairs a namespace that was deleted, or that couldn't be created while the API server was down.
    void this.classroom!.setUp(seat.student);
    this.sendSoon('teacher');
  }

  disconnected(page: ConnectedPage): void {
    const seat = this.pages.get(page);
    this.pages.delete(page);
    if (seat?.allowance) seat.allowance.pages--;
    if (seat?.student !== undefined) this.sendSoon('teacher');
  }

  private changed({ slides, position, removed, students, code, actions, polls }: Partial<ClassState>): void {
    const phase = JSON.stringify(askedPhase(this.store.state) ?? {});
    if (slides || position || phase !== this.phase) {
      this.phase = phase;
      const [whole, shown] = [deckView(this.store.state, true), deckView(this.store.state, false)];
      for (const [page, seat] of this.pages)
        if (seat?.mayWatch !== false) page.send({ type: 'deck', view: page.readOnly ? shown : whole });
    }
    if (students ?? code ?? actions) this.sendSoon('teacher');
    if (polls && this.store.state.shops) this.sendSoon('teacher', 'student');
    if (!removed) return;
    for (const [page, seat] of this.pages) {
      if (seat?.member.role !== 'student' || seat.student !== undefined) continue;
      this.sendClass(page);
      page.close('removed from the class');
    }
  }

  private sendClass(page: ConnectedPage): void {
    const seat = this.pages.get(page);
    if (seat) page.send({ type: 'class', view: this.classroom!.viewOf(seat.member) });
  }

  /** Sends the class to the pages with these roles. */
  sendSoon(...roles: readonly Member['role'][]): void {
    for (const role of roles) this.due.add(role);
    this.timer ??= setTimeout(() => {
      this.timer = undefined;
      for (const [page, seat] of this.pages) if (seat && this.due.has(seat.member.role)) this.sendClass(page);
      this.due.clear();
    }, SEND_EVERY_MS).unref();
  }
}
