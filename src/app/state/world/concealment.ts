import { createStore } from 'zustand/vanilla';
import { Messages, type Bookmark, type Frame, type MarkRecord, type Tables } from '../../../protocol/index.ts';
import { Marks, MAX_BOOKMARKS } from '../../../world/marks.ts';
import { SCRIPTED } from '../navigation/navigation.ts';
import type { Store } from '../store.ts';

/** An unsolved challenge: the seed of its cluster, and the time at which its setup has ended. */
export interface Challenge {
  readonly seed: string;
  readonly fromUs: number;
}

interface Withheld {
  readonly fromUs: number;
  readonly marks: Marks;
  readonly messages: Messages;
  bookmarks: readonly Bookmark[];
}

/**
 * Limits what the page knows during a challenge to API objects, users' results and the learner's own commands. The
 * rest is withheld here, and returned to the store with its history when the challenge is solved.
 */
export class Concealment {
  readonly isOn = createStore<boolean>()(() => false);
  private challenge: Challenge | undefined;
  private isPlaying = false;
  private withheld: Withheld | undefined;
  private readonly store: Store;

  constructor(store: Store) {
    this.store = store;
    store.playback.subscribe(({ seed }, before) => seed !== before.seed && this.update());
    // The other views exist to explain problems.
    store.view.subscribe(({ name }) => name !== 'cluster' && this.refuses('view') && this.showCluster());
  }

  /** Conceals this challenge's cluster whenever it is the open one. Undefined reveals it. */
  set(challenge: Challenge | undefined): void {
    this.challenge = challenge;
    this.update();
  }

  /** Conceals the open cluster while the user stands in for a component. */
  setPlaying(isPlaying: boolean): void {
    this.isPlaying = isPlaying;
    this.update();
  }

  get isChallenge(): boolean {
    return this.challenge?.seed === this.store.playback.getState().seed;
  }

  /** The earliest time that may be viewed. Anything earlier would show how the cluster was broken. */
  get fromUs(): number {
    return this.withheld?.fromUs ?? 0;
  }

  /** The unfiltered records, for judging a task. */
  get actual(): { readonly tables: Tables; readonly marks: Marks; readonly messages: Messages } {
    const { marks, messages } = this.withheld ?? this.store;
    return { tables: this.store.world.actualTables, marks, messages };
  }

  /** Whether this kind of control is off. If so, tells the learner. */
  refuses(control: 'view' | 'faults'): boolean {
    const isOff = control === 'view' ? this.withheld !== undefined : this.isChallenge;
    if (isOff) this.store.tell({ tone: 'info', key: `challenge.${this.reasonFor(control)}`, params: {} });
    return isOff;
  }

  /** The key of the text that says why a control is off. */
  reasonFor(control: 'view' | 'faults'): 'view' | 'faults' | 'role' {
    return this.isChallenge ? control : 'role';
  }

  /** Returns the part of a frame that the page may show. `World` filters the changes itself. */
  filter(frame: Frame): Frame {
    const { withheld } = this;
    if (!withheld) return frame;
    withheld.marks.take(frame.marks);
    withheld.messages.take(frame.messages, frame.fates, []);
    withheld.bookmarks = withheld.bookmarks.concat(frame.bookmarks).slice(-MAX_BOOKMARKS);
    const marks = frame.marks.filter(this.isLearners);
    return { ...frame, marks, messages: [], fates: [], rates: [], trips: [], bookmarks: [], upcoming: [] };
  }

  /** Removes the marks and messages after `us`, including the withheld ones. */
  truncate(us: number): void {
    for (const records of [this.store, this.withheld]) {
      records?.messages.truncate(us);
      records?.marks.truncate(us);
    }
    if (this.withheld) this.withheld.bookmarks = this.withheld.bookmarks.filter(({ atUs }) => atUs <= us);
  }

  private readonly isLearners = ({ kind, atUs }: MarkRecord): boolean => kind === 'command' && atUs >= this.fromUs;

  private showCluster(): void {
    this.store.navigate({ view: 'cluster' }, SCRIPTED);
  }

  private update(): void {
    const { world, marks, messages, playback } = this.store;
    const fromUs = this.isChallenge ? this.challenge!.fromUs : this.isPlaying ? 0 : undefined;
    if (fromUs === this.withheld?.fromUs) return;
    const isOn = fromUs !== undefined;
    const from = this.withheld ?? { marks, messages, bookmarks: playback.getState().bookmarks };
    const all = from.marks.about('');
    this.withheld = isOn
      ? { fromUs, marks: new Marks(), messages: new Messages(), bookmarks: from.bookmarks }
      : undefined;
    this.withheld?.marks.take(all);
    from.messages.moveTo(this.withheld?.messages ?? messages);
    marks.clear();
    marks.take(isOn ? all.filter(this.isLearners) : all);
    world.conceal(isOn);
    if (isOn) this.showCluster();
    this.isOn.setState(isOn, true);
    playback.setState({ bookmarks: isOn ? [] : from.bookmarks, upcoming: [] });
  }
}
