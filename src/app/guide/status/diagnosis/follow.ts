import { isDragging } from '../../../stage/interactions/drag.ts';
import { neededSubject } from '../../../stage/subjects/subject.ts';
import { pageState, setPage, store } from '../../../state/index.ts';
import { isJustImported, lastAction } from '../../../state/actions.ts';
import { isImported } from '../imported.ts';
import type { Explanation } from './explain.ts';

/** A view that was chosen this recently, in real time, is left alone. */
const CHOSEN_MS = 15_000;
/** A view that was opened here stays at least this long. */
const LOOKING_MS = 3_000;
const RETRY_MS = 500;
/** Something is held, a menu or a dialog is open, or the user works on the stage with the keyboard. */
const BUSY = '#stage :active, #stage figure :focus-visible, [role=menu], [role=dialog], .rail__targets';

export function showView({ view }: Explanation): void {
  setPage({ mode: 'stage' });
  store().view.setState(view);
}

export function isShown({ view }: Explanation): boolean {
  const { name, subject } = store().view.getState();
  const isAboutIt = view.subject === undefined || view.subject === subject;
  return pageState.getState().mode === 'stage' && name === view.name && isAboutIt;
}

/** A node's pods and rules need up to this long to work again after it's powered on, in virtual time. */
const RETURNING_US = 120_000_000;

/** Whether the user is watching a node come back, or has scaled to zero with controls that they need again. */
function isExpected(nowUs: number): boolean {
  const { kind, params = {}, atUs = 0 } = lastAction(store().world) ?? {};
  if (params['fault'] === 'power-on') return nowUs - atUs < RETURNING_US;
  return kind === 'scale' && params['to'] === 0;
}

/** Opens the view of the leading problem, once, unless the user wants the stage for something else. */
export class Follower {
  /** The problems whose view was opened, or that began while the user wanted another. */
  private handled: readonly string[] = [];
  /** The problem whose view was last opened here, and that view. */
  private opened: { readonly id: string; readonly state: object } | undefined;
  private retry: number | undefined;
  private readonly viewChangedMs: () => number;

  constructor(viewChangedMs: () => number) {
    this.viewChangedMs = viewChangedMs;
  }

  follow(all: readonly Explanation[]): void {
    clearTimeout(this.retry);
    const { view, settings, options, marks, playback, world } = store();
    const { playheadUs, nowUs } = playback.getState();
    if (playheadUs !== null) return;
    this.handled = this.handled.filter((id) => all.some((one) => one.id === id));
    const [lead] = all;
    if (!lead || lead.isQuiet || lead.keepsStage) return;
    // While the user leaves the view alone, it also returns to an older problem that leads again.
    const { id, state } = this.opened ?? {};
    const isOurs = view.getState() === state;
    const ageMs = performance.now() - this.viewChangedMs();
    if (isOurs ? id === lead.id : this.handled.includes(lead.id)) return;
    if ((isOurs && ageMs < LOOKING_MS) || isDragging() || document.querySelector(BUSY)) {
      this.retry = window.setTimeout(() => this.follow(all), RETRY_MS);
      return;
    }
    this.handled = [...this.handled, lead.id];
    const { mode, presenting } = pageState.getState();
    // The App view of an imported app shows both a failure and its repair.
    const isChosen = (!isOurs && ageMs < CHOSEN_MS) || (view.getState().name === 'app' && isImported());
    const isArranged = mode !== 'stage' || presenting || options.embedded || isJustImported(world, nowUs);
    // The Cluster view already draws the selector or the label that the user has changed.
    const isDrawn = view.getState().name === 'cluster' && neededSubject({ world, marks, nowUs })?.name === 'selectors';
    if (isChosen || isArranged || isDrawn || isExpected(nowUs) || !settings.getState().opensViews) return;
    view.setState(lead.view);
    this.opened = { id: lead.id, state: view.getState() };
  }
}
