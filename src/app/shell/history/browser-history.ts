import { createStore } from 'zustand/vanilla';
import { pageState, store } from '../../state/index.ts';
import { lastQuery, replaceAddress } from './address.ts';
import { changedParts, entryIn, isSamePlace, isSameView, type Entry, type Place, type PlacePart } from './place.ts';

/** Returns true to keep the page where it is. It may ask the user, and then call `proceed`. */
export type LeaveGuard = (target: Place, proceed: () => void) => boolean;

export const leaveGuard = createStore<{ readonly holds?: LeaveGuard }>()(() => ({}));

/** The part that is open while the user has left the view of a lesson's step. */
export const DETOUR = 'detour';

const GESTURES = ['pointerdown', 'click', 'keydown', 'drop', 'paste', 'change'] as const;

/**
 * Records where the user is in the browser's history, and goes there again on Back, Forward and reload. An entry holds
 * only what is open: the URL stays the same, and the cluster's commands are never part of it.
 */
export class BrowserHistory {
  private readonly parts: readonly PlacePart[];
  private entry: Entry;
  /** A gesture adds at most one entry. What a link or a reload opens adds none, however long it takes. */
  private hasGesture = false;
  /** The index that this class has asked the browser to go to. Nothing is recorded until it's there. */
  private awaited: number | undefined;
  private restoring: Promise<void> | undefined;
  private isScheduled = false;

  constructor(parts: readonly PlacePart[]) {
    this.parts = parts;
    const stored = entryIn(history.state);
    if (stored) {
      this.showView(stored);
      for (const { name, resume } of parts.toReversed()) resume?.(stored.open[name]);
    }
    this.entry = { ...this.here(), index: stored?.index ?? 0 };
    this.write('replaceState', this.entry);
  }

  /** Returns a function that stops listening. */
  listen(): () => void {
    const stopped = new AbortController();
    const { signal } = stopped;
    for (const type of GESTURES) addEventListener(type, () => (this.hasGesture = true), { capture: true, signal });
    addEventListener('popstate', () => this.arrive(), { signal });
    // Some parts count only in a small window.
    addEventListener('resize', () => ((this.hasGesture &&= this.awaited !== undefined), this.schedule()), { signal });
    const stops = [
      ...[store().view, pageState].map((source) => source.subscribe(this.schedule)),
      ...this.parts.flatMap(({ name, read, sources }) =>
        sources().map((source) => source.subscribe(() => read() !== this.entry.open[name] && this.schedule())),
      ),
    ];
    return () => (stopped.abort(), stops.forEach((stop) => stop()));
  }

  private here(): Place {
    const open = Object.fromEntries(this.parts.map(({ name, read }) => [name, read()]));
    return { view: store().navigation.current, open };
  }

  /** Waits for the rest of the change, and for React to render it. */
  private readonly schedule = (): void => {
    if (this.isScheduled) return;
    this.isScheduled = true;
    queueMicrotask(() => queueMicrotask(() => ((this.isScheduled = false), this.record())));
  };

  private record(): void {
    if (this.awaited !== undefined || this.restoring) return;
    const { entry } = this;
    const here = this.here();
    const { index, overlay } = entry;
    const isClosed = overlay !== undefined && here.open[overlay] === undefined;
    const step = this.hasGesture && this.stepTo(here);
    if (step) {
      this.hasGesture = false;
      // A menu or a dialog is a way to somewhere, so that place takes its entry.
      const replaces = overlay === 'menu' || (overlay === 'dialog' && here.open[overlay] !== entry.open[overlay]);
      this.write(replaces ? 'replaceState' : 'pushState', { ...here, ...step, index: replaces ? index : index + 1 });
    } else if (isClosed) this.go(index - 1);
    else if (!isSamePlace(here, entry)) this.write('replaceState', { ...entry, ...here });
  }

  /** Returns false if the change isn't a step for Back, such as a lesson's next view or a closed overlay. */
  private stepTo(here: Place): Pick<Entry, 'overlay'> | false {
    const changed = changedParts(here, this.entry);
    const parts = this.parts.filter(({ name }) => changed.includes(name));
    const isNewView = store().navigation.isChosen && !isSameView(here, this.entry) && here.open[DETOUR] === undefined;
    if (isNewView || parts.some(({ isOverlay }) => !isOverlay)) return {};
    const opened = parts.find(
      ({ name, addsEntry }) => here.open[name] !== undefined && (addsEntry?.(this.entry.open[name]) ?? true),
    );
    return opened ? { overlay: opened.name } : false;
  }

  private write(method: 'pushState' | 'replaceState', entry: Entry): void {
    try {
      history[method](entry, '');
      this.entry = entry;
    } catch {
      // Safari limits how often the history may change. The next change is recorded again.
    }
  }

  private go(index: number): void {
    this.awaited = index;
    history.go(index - this.entry.index);
  }

  /** Handles the browser's move to another entry. */
  private arrive(): void {
    const { entry: left, awaited } = this;
    const target = entryIn(history.state);
    this.awaited = undefined;
    if (!target) {
      this.hasGesture = false;
      return this.write('replaceState', { ...this.here(), index: left.index + 1 });
    }
    // Without its fragment, a link that the entry still has isn't opened again.
    replaceAddress(location.pathname + (lastQuery.getState() ?? location.search));
    this.entry = target;
    if (target.index === awaited) return this.record();
    this.hasGesture = false;
    if (leaveGuard.getState().holds?.(target, () => history.go(target.index - this.entry.index)))
      return this.go(left.index);
    // An entry can come to equal the one beside it, and the button would seem to do nothing.
    if (!this.restoring && target.index > 0 && target.index < left.index && isSamePlace(target, this.here()))
      return history.back();
    const restoring: Promise<void> = (this.restoring ?? Promise.resolve())
      .then(() => this.restore(target))
      .catch((error: unknown) => reportError(error))
      .then(() => {
        if (this.restoring === restoring) this.restoring = undefined;
        this.schedule();
      });
    this.restoring = restoring;
  }

  /** Closes what the target doesn't have, and then opens what it has. Stops if the user has moved on. */
  private async restore(target: Entry): Promise<void> {
    const isClosed = ({ name }: PlacePart): boolean => target.open[name] === undefined;
    const parts = [...this.parts.filter(isClosed), ...this.parts.filter((part) => !isClosed(part)).reverse()];
    for (const { name, read, show } of parts)
      if (this.entry === target && read() !== target.open[name]) await show(target.open[name]);
    if (this.entry === target) this.showView(target);
  }

  private showView({ view, open }: Place): void {
    store().navigate(view, { isScripted: open[DETOUR] === undefined });
  }
}
