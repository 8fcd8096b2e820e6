import { createStore } from 'zustand/vanilla';
import { memoized } from '../../../protocol/collections.ts';
import { hiddenComponents, viewOfScene } from '../../../protocol/teaching/stage-names.ts';
import { indexAfter, type OwnBookmark } from '../../../protocol/index.ts';
import { cutAt, endOf, isPrediction, MESSAGE_US } from '../../../protocol/teaching/slide-audience.ts';
import { Change, isMotionReduced } from './change.ts';
import {
  keepBeforeCommand,
  advance,
  canRunOn,
  goToCluster,
  hasSameStart,
  replayUpTo,
  runOn,
  replayed,
} from './deck-clusters.ts';
import type { DeckState, SlidePlayer } from '../../../app/state/activities/deck.ts';
import { withClusters } from '../../../app/state/activities/slide-clusters.ts';
import { lazyAction } from '../../../app/ui/lazy.tsx';
import { isPlaceholder } from '../logic/placeholders.ts';
import {
  commandMayWrite,
  type InspectorTab,
  isPast,
  type PlaybackState,
  SCRIPTED,
  type Store,
  viewUs,
} from '../../../app/state/index.ts';
import { arrowsOf, recoverArrows } from './arrows.ts';
import { figureShownBy } from './figure.ts';
import { askedPoll, showSplitFirst, totalOf } from './votes.ts';
import { previousMomentUs } from './slide-context.ts';

const completeDeck = lazyAction(() => import('./complete-deck.ts').then((module) => module.completeDeck));
const waitForSlides = lazyAction(() => import('./complete-deck.ts').then((module) => module.waitForSlides));

const VIEWS: readonly string[] = ['overview', 'why', 'yaml', 'events', 'requests', 'inside'] satisfies InspectorTab[];

/** Ignores unknown view names. */
const viewOf = (selected: OwnBookmark['selected']): InspectorTab | undefined =>
  VIEWS.includes(selected?.view ?? '') ? (selected!.view as InspectorTab) : undefined;

/** These details and views are drawn from a component's memory, which only has its latest work. */
const MEMORY_DETAILS = /^(kube-scheduler|cri|rules|watch|kube-apiserver\/stages)$/;
// A view doesn't imply a detail or the reverse: the Cluster view also draws the scheduler and the watches.
const MEMORY_VIEWS = /^(control-plane|node|network|storage|config)$/;

const isStill = ({ tempo, story }: OwnBookmark): boolean => (tempo ?? story) === undefined;

/** Whether the slide only adds one component to a diagram that is being built up, and isn't about its work. */
const isIntroduction = ({ show = [] }: OwnBookmark): boolean =>
  show.includes('hide/kubelet') && show.length === hiddenComponents(show).length + 1;

/** Whether the slide's moment has to be the present. A long replay doesn't keep early messages either. */
const needsPresent = (slide: OwnBookmark): boolean =>
  slide.message !== undefined ||
  MEMORY_VIEWS.test(viewOfScene(slide)) ||
  (!isIntroduction(slide) && (slide.show ?? []).some((name) => MEMORY_DETAILS.test(name)));

interface Move {
  /** Plays the change from this time of the open cluster. */
  readonly leftUs?: number | undefined;
  /** False for a jump to any slide, as in the slide editor, unless the recording is incomplete. */
  readonly isWalk?: boolean;
  /** The user asked to see the change, so it plays even if motion is reduced. */
  readonly isAskedFor?: boolean;
  /** How far the presenter had got on this slide. */
  readonly kept?: Pick<DeckState, 'open' | 'ran'>;
}

/** Simulating a longer change takes a noticeable time, so it starts to play meanwhile. */
const LONG_CHANGE_US = 10_000_000;

/** A shorter change before a question is a message that it asks about. */
const SET_UP_US = 200_000;

/** A presenter notices when a slide takes this long to appear, in real milliseconds. */
const SLOW_MS = 700;

/** Returns the store's only player. */
export const playerOf = memoized((store: Store) => new DeckPlayer(store));

/** Takes the page to each slide's cluster and moment. `store.deck.show` and `store.deck.walk` call it. */
class DeckPlayer implements SlidePlayer {
  /** Presses a slide's Run or Apply button, by position. Resolves to false if there is none. The slide's view sets it. */
  press: ((slide: OwnBookmark, index: number) => Promise<boolean>) | undefined;
  /** The index of the slide that the page is on its way to. */
  readonly target = createStore<number | undefined>()(() => undefined);
  /** The titles of the slides that have been shown. */
  readonly seen = new Set<string>();
  private readonly store: Store;
  /** How many commands lead up to the current slide's moment. */
  private prepared = 0;
  private movingSinceMs = 0;
  private queue: Promise<unknown> = Promise.resolve();
  /** The change that is playing. */
  private change: Change | undefined;

  constructor(store: Store) {
    this.store = store;
    store.playback.subscribe((state, before) => this.leaveIfMoved(state, before));
    store.playback.subscribe(({ done, branch }, before) => {
      if (done > before.done && branch === before.branch && !store.deck.isMoving) keepBeforeCommand(store);
    });
    store.transcript.subscribe(({ records }, before) => {
      if (records !== before.records && records.at(-1)?.kind === 'prompt') this.pauseAfterReading();
    });
    store.storyPlayer.state.subscribe(({ story }, { story: before }) => void (before && !story && store.deck.leave()));
    store.deck.state.subscribe(({ at, shown, open, live }, before) => {
      if (shown && open && !before.open && !store.deck.isMoving) this.begin(store.deck.slides[at]!);
      const hasMovedOn = (before.shown && !shown) || (live === true && !before.live);
      // A story has scenes of its own.
      if (hasMovedOn && !store.storyPlayer.state.getState().story) store.storyPlayer.over();
    });
  }

  /**
   * Forward, a press resumes or finishes the change, or shows the votes, or reveals the slide, or runs its next command,
   * or else plays the change to the next slide.
   */
  walk(by: 1 | -1): Promise<void> {
    // Someone who sees no change presses again, and doesn't mean to skip slides.
    const target = this.target.getState();
    const isSlow = target !== undefined && performance.now() - this.movingSinceMs > SLOW_MS;
    if (by > 0 && (isSlow || isPlaceholder(this.store.deck.slides[target ?? -1])))
      return this.queue.then(() => undefined);
    if (by > 0 && this.store.deck.state.getState().change === 'paused') return this.togglePause();
    const { saved } = this.store.session;
    const { present } = saved;
    return this.inTurn(async (hasFinishedChange) => {
      if ((hasFinishedChange && by > 0) || saved.present !== present) return undefined;
      const { deck } = this.store;
      const { at, shown, open, ran = 0 } = deck.state.getState();
      const slide = deck.slides[at];
      if (!shown || !slide) return this.goWhenReady(by > 0 ? at + 1 : at);
      if (by < 0) return this.goWhenReady(at - 1);
      if (showSplitFirst(this.store)) return undefined;
      // An opening poll without votes has nothing to reveal, and the deck would seem stuck.
      const isEmptyPoll = at === 0 && slide.right === undefined && totalOf(askedPoll(this.store)?.counts) === 0;
      const hasNothingToShow = (isPrediction(deck.slides, at) || isEmptyPoll) && !slide.covered && isStill(slide);
      if (!open && !hasNothingToShow) return deck.open();
      if (await this.press?.(slide, ran)) return undefined;
      return this.goWhenReady(at + 1, { leftUs: this.startOfChange(slide) });
    });
  }

  /** Makes this slide the whole deck, as on a student's screen. With `isNext`, plays the change from the last one. */
  follow(slide: OwnBookmark, isNext: boolean): Promise<void> {
    return this.inTurn(() => {
      const { deck } = this.store;
      const [before] = deck.slides;
      deck.put([slide]);
      return this.goTo(0, { leftUs: isNext && before ? this.startOfChange(before) : undefined });
    });
  }

  show(index: number): Promise<void> {
    return this.inTurn(() => this.goWhenReady(index, { isWalk: this.store.deck.slides.some(isPlaceholder) }));
  }

  /** Shows a figure's only slide by playing up to it from an earlier time. With nothing to play, an embedded cluster runs on. */
  async playFrom(leftUs: number): Promise<void> {
    await this.inTurn(() => this.goWhenReady(0, { leftUs, isAskedFor: true }));
    if (!this.change && !figureShownBy(this.store.deck.slides)?.asked) await this.togglePause();
  }

  /** Shows a slide without playing a change, and without waiting for a replay of the whole recording. */
  jumpTo(index: number): Promise<void> {
    return this.inTurn(() => this.goWhenReady(index));
  }

  /**
   * Takes the stage back to the current slide, and keeps an answer that was revealed. With `playsChange`, it gets there
   * from the previous slide's moment.
   */
  restore(playsChange = false): Promise<void> {
    return this.inTurn(async () => {
      const { deck } = this.store;
      const { at, open, shown, ran = 0 } = deck.state.getState();
      const leftUs = playsChange ? previousMomentUs(deck.slides, at) : undefined;
      await this.goWhenReady(at, { leftUs, isAskedFor: playsChange, ...(shown && { kept: { open, ran } }) });
    });
  }

  /** Pauses or resumes what is playing. On a still slide, it lets the cluster run on from the slide's moment. */
  async togglePause(): Promise<void> {
    const { deck, replay, branches, session } = this.store;
    const { at, shown, live, change } = deck.state.getState();
    if (change) return deck.state.setState({ change: change === 'paused' ? 'playing' : 'paused' });
    if (deck.isMoving) return;
    if (!shown || live || session.isServed || !isStill(deck.slides[at]!)) return replay.toggle();
    await this.inTurn(async () => {
      deck.state.setState({ live: true });
      if (await replayed(branches.forkHere())) this.store.runInNewBranch();
      else deck.state.setState({ live: false });
    });
  }

  async whenComplete(): Promise<void> {
    if (this.store.deck.slides.some(isPlaceholder)) await waitForSlides(this.store);
  }

  /** Runs `work` after the slide changes that were asked for earlier. A change that is playing is finished first. */
  inTurn<T>(work: (hasFinishedChange: boolean) => Promise<T>): Promise<T> {
    const done = this.queue.then(() => {
      const { change } = this;
      change?.finish();
      return work(change !== undefined);
    });
    this.queue = done.catch(() => undefined);
    return done;
  }

  /** Where the slide that is being left has got to in its own cluster. */
  private startOfChange({ atUs }: OwnBookmark): number {
    return this.store.deck.state.getState().live ? atUs : viewUs(this.store.playback.getState());
  }

  /** Waits for a slide that hasn't been made yet, and has the rest of the deck made in the background. */
  private async goWhenReady(index: number, move?: Move): Promise<void> {
    const { store } = this;
    const { deck } = store;
    const { shown } = deck.state.getState();
    // A link starts the clock, which would run past the slide's moment. The page may not know yet that it runs.
    if (!shown && !store.session.isServed && deck.slides.some(isPlaceholder)) store.clock({ type: 'pause' });
    if (isPlaceholder(deck.slides[index])) {
      this.target.setState(index, true);
      const isOpen = await waitForSlides(store, index).finally(() => this.target.setState(undefined, true));
      if (!isOpen || shown !== deck.state.getState().shown) return;
    }
    await this.goTo(index, move);
    if (deck.slides.some(isPlaceholder)) void completeDeck(store);
  }

  /** Resolves when the change to the slide has started. */
  private async goTo(index: number, { leftUs, isWalk = true, isAskedFor = false, kept }: Move = {}): Promise<void> {
    const { store } = this;
    const { deck } = store;
    const slide = withClusters(deck.slides)[index];
    if (!slide) return;
    const isSameRun = !slide.cluster || hasSameStart(deck.cluster(), slide.cluster);
    const plays = isSameRun && !slide.covered && !slide.story && leftUs !== undefined && leftUs < slide.atUs;
    // A question is about its own moment, and what leads up to that would mislead those who are voting.
    const isSetUp = plays && slide.choices && !slide.reveal && slide.atUs - leftUs > SET_UP_US && !isAskedFor;
    const fromUs = plays && !isSetUp ? leftUs : undefined;
    // A talk runs the cluster no further than each slide needs. The slide editor gets the whole recording if it can.
    // A diagram that is being built up must stay in place, and later pods and Services would rearrange it.
    const isPartial = hiddenComponents(slide.show ?? []).length > 0;
    const isCut = isStill(slide) && (isWalk || isPartial || needsPresent(slide));
    const isAnimated = isAskedFor || !isMotionReduced(store);
    deck.isMoving = true;
    this.movingSinceMs = performance.now();
    this.target.setState(index, true);
    try {
      store.replay.pause();
      // A clock that the presenter has started would run on past the slide's moment.
      if (deck.state.getState().live && !store.session.isServed) store.clock({ type: 'pause' });
      if (isCut && slide.cluster && canRunOn(store, slide.cluster, endOf(slide))) {
        // The text of a change doesn't have to wait for the simulation. Before a jump, the last slide stays whole.
        if (fromUs === undefined) this.holdStage();
        else this.turnTo(slide, index, fromUs, kept);
        const isLong = fromUs !== undefined && slide.atUs - fromUs > LONG_CHANGE_US;
        const startsEarly = isLong && endOf(slide) === slide.atUs && isAnimated;
        if (startsEarly) this.arrive(slide, fromUs, isAnimated);
        await runOn(store, slide.cluster, endOf(slide));
        if (store.session.isServed) return deck.state.setState({ shown: false, open: true });
        if (!startsEarly) await recoverArrows(store, index);
        if (fromUs === undefined) this.turnTo(slide, index, fromUs, kept);
        if (!startsEarly) this.arrive(slide, fromUs, isAnimated);
      } else if ((await this.reach(slide, index, isCut)) && (await recoverArrows(store, index))) {
        // A shared cluster may not have got to the slide's moment yet.
        const startUs = slide.atUs <= store.playback.getState().nowUs ? fromUs : undefined;
        this.turnTo(slide, index, startUs, kept);
        this.arrive(slide, startUs, isAnimated);
      } else return deck.state.setState({ shown: false, open: true });
      this.prepared = indexAfter(store.session.file.commands, endOf(slide));
    } finally {
      deck.isMoving = false;
      this.target.setState(undefined, true);
    }
  }

  /** Gets the slide's moment into the page's history. Resolves to false if the user canceled a replay. */
  private async reach(slide: OwnBookmark, index: number, isCut: boolean): Promise<boolean> {
    const { cluster, atUs, story } = slide;
    const { store } = this;
    const { playback, branches, session } = store;
    const toUs = endOf(slide);
    // A shared cluster keeps its whole log.
    const isShared = session.isServed && cluster && hasSameStart(store.deck.cluster(), cluster);
    if (cluster && !(await goToCluster(store, isCut && !isShared ? cutAt(cluster, toUs) : cluster))) return false;
    // Components report their memory only where the simulation stops, and the last slide's message may have run past this
    // moment. A deck that has just opened is a little ahead of its first slide on purpose.
    const latestUs = store.deck.state.getState().shown ? toUs : atUs + MESSAGE_US;
    if (needsPresent(slide) && isCut && latestUs < playback.getState().nowUs && !session.isServed)
      return replayUpTo(store, index, toUs);
    // The slides keep their log, so the next one returns to it.
    if (atUs < playback.getState().earliestUs && !session.isServed) return replayed(branches.replayTo(toUs));
    // A story is told from what happened after its moment.
    const untilUs = story && cluster ? cluster.playheadUs : toUs;
    // A shared clock may be someone else's to move.
    if (untilUs > playback.getState().nowUs && !session.isServed) await advance(store, untilUs);
    return true;
  }

  /** Viewing another time leaves the slide, unless the slide moves in time itself. A live command doesn't. */
  private leaveIfMoved(state: PlaybackState, before: PlaybackState): void {
    const { deck } = this.store;
    const { at, shown, live } = deck.state.getState();
    if (!shown || deck.isMoving) return;
    if (state.branch !== before.branch) return deck.state.setState({ live: true });
    // A command completes only as time passes, also where it starts no branch.
    if (state.done > before.done && !this.store.session.isServed) {
      deck.state.setState({ live: true });
      return this.store.runInNewBranch();
    }
    // A change notices by itself when something else moves the page.
    if (this.change) return;
    const slide = deck.slides[at];
    const moved = isPast(state) ? state.playheadUs !== slide?.atUs : isPast(before);
    const moves = live === true || (slide?.tempo ?? slide?.story ?? slide?.message) !== undefined;
    // A short answer stays while its reader lets the cluster run on.
    if (moved && !moves && figureShownBy(deck.slides)?.asked) deck.state.setState({ live: true });
    else if (state.scrubbing || (moved && !moves)) deck.leave();
  }

  /** After a command that only reads, the clock would race on and show what a later slide reveals. */
  private pauseAfterReading(): void {
    const { deck, session } = this.store;
    const { at, shown } = deck.state.getState();
    const slide = deck.slides[at];
    if (!shown || deck.isMoving || session.isServed || (slide?.tempo ?? slide?.story) !== undefined) return;
    const given = session.file.commands.slice(this.prepared);
    if (given.length > 0 && !given.some(({ command }) => commandMayWrite(command))) this.store.clock({ type: 'pause' });
  }

  private holdStage(): void {
    const state = this.store.playback.getState();
    this.store.seek(Math.min(viewUs(state), state.nowUs - 1));
  }

  /** Shows the slide's text and view. The stage is held at `fromUs`, if that is given. */
  private turnTo(slide: OwnBookmark, index: number, fromUs: number | undefined, kept: Move['kept']): void {
    const { subject, selected, panel, story } = slide;
    const { store } = this;
    if (!story) store.storyPlayer.over();
    if (fromUs !== undefined) store.seek(Math.min(fromUs, store.playback.getState().nowUs - 1));
    store.navigate({ view: viewOfScene(slide), subject }, SCRIPTED);
    store.selection.getState().select(selected ? { kind: selected.kind, key: selected.key } : null, viewOf(selected));
    store.settings
      .getState()
      .change(panel === undefined ? { drawerOpen: false } : { drawerOpen: true, drawerPanel: panel });
    this.seen.add(slide.name);
    const open = !(slide.covered === true || slide.choices !== undefined);
    store.deck.state.setState({ at: index, shown: true, open, live: false, ran: 0, ...kept });
  }

  /** Takes the stage to the slide's moment. */
  private arrive(slide: OwnBookmark, fromUs: number | undefined, isAnimated: boolean): void {
    const { store } = this;
    const { deck, messages } = store;
    const { atUs: toUs } = slide;
    const message = messages.inFlight(toUs).find(({ id }) => id === slide.message);
    const onEnd = (isComplete: boolean): void => {
      this.change = undefined;
      const { open, live, shown } = deck.state.getState();
      if (isComplete && shown && open) this.begin(slide);
      else if (!isComplete && !live) deck.state.setState({ shown: false, open: true });
    };
    this.change = new Change(store, { fromUs, toUs, message, arrows: () => arrowsOf(store, slide), onEnd });
    if (isAnimated) this.change.start();
    else this.change.finish();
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
