import { createStore } from 'zustand/vanilla';
import { MAX_NAME, type OwnBookmark, type SessionFile, type SlideCluster } from '../../../protocol/index.ts';
import { withClusters, withSharedClusters } from './slide-clusters.ts';
import type { Store } from '../store.ts';

export interface DeckState {
  /** Index of the last slide shown, or -1 for none. */
  readonly at: number;
  /** Whether the page still shows that slide. */
  readonly shown: boolean;
  /** Whether the slide is revealed: its stage, and the answer to a question that isn't a prediction. */
  readonly open: boolean;
  /** A command was run on this slide, so the stage has moved on from the slide's moment. */
  readonly live?: boolean;
  /** The position of the next Run or Apply button that the clicker presses. */
  readonly ran?: number;
  /** Set while the stage is on its way from the previous slide's moment to this one's. */
  readonly change?: 'playing' | 'paused' | undefined;
}

/** Takes the page to a slide's cluster and moment. */
export interface SlidePlayer {
  show(index: number): Promise<void>;
  walk(by: 1 | -1): Promise<void>;
  whenComplete(): Promise<unknown>;
}

/** The user's bookmarks, which are also slides. Without a slide player, showing one only goes to its time. */
export class Deck {
  readonly state = createStore<DeckState>()(() => ({ at: -1, shown: false, open: true }));
  /** The page is on its way to a slide. */
  isMoving = false;
  private readonly store: Store;

  constructor(store: Store) {
    this.store = store;
  }

  /** The slides as they are stored. See `withClusters`. */
  get slides(): readonly OwnBookmark[] {
    return this.store.playback.getState().ownBookmarks;
  }

  /** Adds a slide of the open cluster, in order of time if the deck has no other cluster. Returns its index. */
  add(slide: OwnBookmark): number {
    const slides = withClusters(this.slides);
    const index = slides.findLastIndex(({ atUs, cluster }) => cluster ?? atUs <= slide.atUs) + 1;
    this.put(slides.toSpliced(index, 0, { ...slide, name: slide.name.slice(0, MAX_NAME) }));
    return index;
  }

  /** Sets the slides, given as `withClusters` returns them. A slide without a cluster shows `open`. */
  put(slides: readonly OwnBookmark[], open = this.cluster()): void {
    const isMixed = slides.some(({ cluster }) => cluster);
    const bookmarks = withSharedClusters(isMixed ? slides.map((slide) => ({ cluster: open, ...slide })) : slides);
    this.store.playback.setState({ ownBookmarks: bookmarks });
    this.store.session.annotate({ bookmarks });
  }

  /** The open cluster, as a slide stores it. A served cluster's log has to be given. */
  cluster(commands: SessionFile['commands'] = this.store.session.file.commands): SlideCluster {
    const { seed, naming, revision, topology, playheadUs } = this.store.session.file;
    return { seed, naming, revision, topology, commands, playheadUs };
  }

  /** Call this before the log changes from `fromUs` on. Slides that depend on that part get their own copy of it. */
  keepMoments(commands: SessionFile['commands'], fromUs: number): void {
    const slides = withClusters(this.slides);
    if (!slides.some(({ cluster, atUs, tempo, story }) => !cluster && (atUs >= fromUs || (tempo ?? story)))) return;
    const cluster = this.cluster(commands);
    this.put(slides.map((slide) => ({ cluster, ...slide })));
  }

  /** Downloads the code that shows slides. */
  load(): Promise<SlidePlayer> | undefined {
    return this.store.options.loadSlidePlayer?.(this.store);
  }

  /** Handles one press of a clicker. Presses take effect in order. */
  async walk(by: 1 | -1): Promise<void> {
    return (await this.load())?.walk(by);
  }

  /** Resolves when no slide is being made in the background any more. Wait for this before exporting the deck. */
  async whenComplete(): Promise<void> {
    if (this.slides.length > 0) await (await this.load())?.whenComplete();
  }

  /** Reveals the hidden parts of the current slide. */
  open(): void {
    this.state.setState({ open: true });
  }

  async show(index: number): Promise<void> {
    const player = await this.load();
    return player ? player.show(index) : this.store.seek(this.slides[index]?.atUs ?? Infinity);
  }

  /** Records that the page no longer shows the slide. */
  leave(): void {
    if (!this.isMoving && this.state.getState().shown) this.state.setState({ shown: false, open: true });
  }

  /** Resets the position when another cluster is loaded, unless it is a slide's. */
  over(): void {
    if (!this.isMoving) this.state.setState({ at: -1, shown: false, open: true });
  }
}
