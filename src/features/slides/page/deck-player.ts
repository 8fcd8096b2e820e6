import { viewOfScene } from '../../../protocol/stage-subjects.ts';
import { indexAfter, type OwnBookmark } from '../../../protocol/index.ts';
import { isPrediction } from '../../../protocol/slide-audience.ts';
import { wordsOf } from '../../../app/state/command-words.ts';
import { goToCluster, replayUpTo, unlessCanceled } from './deck-clusters.ts';
import type { SlidePlayer } from '../../../app/state/deck.ts';
import { isChange } from '../../../app/state/marks.ts';
import { withClusters } from '../../../app/state/slide-clusters.ts';
import { isPast, type PlaybackState } from '../../../app/state/playback.ts';
import type { View } from '../../../app/state/selection.ts';
import type { Store } from '../../../app/state/store.ts';
import { when } from '../../../app/state/waiting.ts';

const VIEWS: readonly string[] = ['overview', 'why', 'yaml', 'events', 'requests', 'inside'] satisfies View[];

/** Ignores unknown view names. */
const viewOf = (selected: OwnBookmark['selected']): View | undefined =>
  VIEWS.includes(selected?.view ?? '') ? (selected!.view as View) : undefined;

/** These details and views are drawn from a component's memory, which only has its latest work. */
const MEMORY_DETAILS = /^(kube-scheduler|cri|rules|watch|kube-apiserver\/stages)$/;
// A view doesn't imply a detail or the reverse: the Cluster view also draws the scheduler and the watches.
const MEMORY_VIEWS = /^(control-plane|node|network|storage|config)$/;
/** A message has been received and handled this long after it was halfway. */
const MESSAGE_US = 50_000;

const players = new WeakMap<Store, DeckPlayer>();

/** Returns the store's only player. */
export function playerOf(store: Store): DeckPlayer {
  if (!players.has(store)) players.set(store, new DeckPlayer(store));
  return players.get(store)!;
}

/** Takes the page to each slide's cluster and moment. `store.deck.show` and `store.deck.walk` call it. */
class DeckPlayer implements SlidePlayer {
  /** Presses a slide's Run or Apply button, by position. Resolves to false if there is none. The slide's view sets it. */
  press: ((slide: OwnBookmark, index: number) => Promise<boolean>) | undefined;
  private readonly store: Store;
  /** How many commands lead up to the current slide's moment. */
  private prepared = 0;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(store: Store) {
    this.store = store;
    store.playback.subscribe((state, before) => this.leaveIfMoved(state, before));
    store.transcript.subscribe(({ records }, before) => {
      if (records !== before.records && records.at(-1)?.kind === 'prompt') this.pauseAfterReading();
    });
    store.storyPlayer.state.subscribe(({ story }, { story: before }) => void (before && !story && store.deck.leave()));
    store.deck.state.subscribe(({ at, shown, open }, before) => {
      if (shown && open && !before.open && !store.deck.isMoving) this.begin(store.deck.slides[at]!);
    });
  }

  /** Forward, a press reveals the slide, then runs its commands one by one, and then goes to the next slide. */
  walk(by: 1 | -1): Promise<void> {
    // Impatient presses during a replay would skip slides, and could show an answer.
    if (this.store.deck.isMoving && this.store.playback.getState().progress) return Promise.resolve();
    return this.inTurn(async () => {
      const { deck } = this.store;
      const { at, shown, open, ran = 0 } = deck.state.getState();
      const slide = deck.slides[at];
      if (shown && slide && by > 0) {
        const hasNothingToShow = isPrediction(deck.slides, at) && !slide.covered && !(slide.tempo ?? slide.story);
        if (!open && !hasNothingToShow) return deck.open();
        if (await this.press?.(slide, ran)) return undefined;
      }
      // After the user navigates away, going back returns to the slide they left.
      return this.goTo(shown || by > 0 ? at + by : at);
    });
  }

  show(index: number): Promise<void> {
    return this.inTurn(() => this.goTo(index));
  }

  /** Runs `work` after the slide changes that were asked for earlier. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.queue.then(work);
    this.queue = done.catch(() => undefined);
    return done;
  }

  private async goTo(index: number): Promise<void> {
    const { deck } = this.store;
    const slide = withClusters(deck.slides)[index];
    if (!slide) return;
    deck.isMoving = true;
    try {
      this.store.replay.pause();
      if (!(await this.reach(slide, index))) return deck.state.setState({ shown: false, open: true });
      const open = !(slide.covered === true || slide.choices !== undefined);
      this.prepared = indexAfter(this.store.session.file.commands, slide.atUs);
      this.turnTo(slide);
      deck.state.setState({ at: index, shown: true, open, live: false, ran: 0 });
      if (open) this.begin(slide);
    } finally {
      deck.isMoving = false;
    }
  }

  /** Gets the slide's moment into the page's history. Resolves to false if the user canceled a replay. */
  private async reach(slide: OwnBookmark, index: number): Promise<boolean> {
    const { cluster, atUs, story, tempo, message, show = [] } = slide;
    const { store } = this;
    const { playback, futures, session } = store;
    // A long replay doesn't keep early messages either.
    const needsPresent =
      message !== undefined || MEMORY_VIEWS.test(viewOfScene(slide)) || show.some((name) => MEMORY_DETAILS.test(name));
    const isEarlier = cluster !== undefined || atUs + MESSAGE_US < playback.getState().nowUs;
    if (needsPresent && isEarlier && (tempo ?? story) === undefined && !session.isServed)
      return replayUpTo(store, index, atUs + (message === undefined ? 0 : MESSAGE_US));
    if (cluster && !(await goToCluster(store, cluster))) return false;
    // The slides keep their log, so the next one returns to it.
    if (atUs < playback.getState().earliestUs && !session.isServed)
      return unlessCanceled(store, futures.replayTo(atUs));
    // A story is told from what happened after its moment.
    const toUs = story && cluster ? cluster.playheadUs : 0;
    const { nowUs, branch } = playback.getState();
    if (toUs <= nowUs) return true;
    store.clock({ type: 'advance', toUs });
    await when(store, (state) => state.nowUs >= toUs || state.branch !== branch);
    return true;
  }

  /** Viewing another time leaves the slide, unless the slide moves in time itself. A live command doesn't. */
  private leaveIfMoved(state: PlaybackState, before: PlaybackState): void {
    const { deck } = this.store;
    const { at, shown, live } = deck.state.getState();
    if (!shown || deck.isMoving) return;
    if (state.branch !== before.branch) return deck.state.setState({ live: true });
    const slide = deck.slides[at];
    const moved = isPast(state) ? state.playheadUs !== slide?.atUs : isPast(before);
    const moves = live === true || (slide?.tempo ?? slide?.story ?? slide?.message) !== undefined;
    if (state.scrubbing || (moved && !moves)) deck.leave();
  }

  /** After a command that only reads, the clock would race on and show what a later slide reveals. */
  private pauseAfterReading(): void {
    const { deck, session } = this.store;
    const { at, shown } = deck.state.getState();
    const slide = deck.slides[at];
    if (!shown || deck.isMoving || session.isServed || (slide?.tempo ?? slide?.story) !== undefined) return;
    const given = session.file.commands.slice(this.prepared);
    if (given.length > 0 && !given.some(({ command }) => isChange({ method: wordsOf(command) })))
      this.store.clock({ type: 'pause' });
  }

  private turnTo(slide: OwnBookmark): void {
    const { atUs, subject, selected, panel, story } = slide;
    const { store } = this;
    if (!story) store.storyPlayer.over();
    if (atUs < store.playback.getState().nowUs) store.seek(atUs);
    else {
      store.toPresent();
      store.clock(atUs > store.playback.getState().nowUs ? { type: 'advance', toUs: atUs } : { type: 'pause' });
    }
    store.view.setState({ name: viewOfScene(slide), subject });
    store.selection.getState().select(selected ? { kind: selected.kind, key: selected.key } : null, viewOf(selected));
    store.settings
      .getState()
      .change(panel === undefined ? { drawerOpen: false } : { drawerOpen: true, drawerPanel: panel });
  }

  /** Starts the slide's story or playback, if it has one. */
  private begin({ story, tempo }: OwnBookmark): void {
    const { store } = this;
    if (story) return store.storyPlayer.begin(story);
    if (tempo === undefined) return;
    store.clock({ type: 'speed', speed: tempo });
    if (store.playback.getState().playheadUs === null) store.clock({ type: 'play' });
    else store.replay.play();
  }
}
