import { createStore, type StoreApi } from 'zustand/vanilla';
import type { ViewName } from '../../../protocol/teaching/views.ts';
import { pageState, type OpenParts } from './page-state.ts';
import { CLUSTER_VIEW, type StageViewState } from './stage-view.ts';

/** What to open. Whatever is left out stays as it is. */
export interface Destination extends Partial<OpenParts> {
  /** A view is about its `subject`, and about nothing if that is left out. */
  readonly view?: ViewName;
  readonly subject?: string | undefined;
}

export interface NavigateOptions {
  /** A lesson, a slide or an export arranges the page. That isn't a step for the browser's Back button. */
  readonly isScripted?: boolean;
}

export const SCRIPTED: NavigateOptions = { isScripted: true };

export const toView = ({ name, subject }: StageViewState): Destination => ({ view: name, subject });

/** The only writer of the view, the mode, the dialog and the presentation. `shell/history` records the result. */
export class Navigation {
  /** Whether the user chose the view and the mode that are shown, and not a script. */
  isChosen = false;
  private readonly stageView = createStore<StageViewState>()(() => CLUSTER_VIEW);
  readonly view: Omit<StoreApi<StageViewState>, 'setState'> = this.stageView;

  /** The view and the mode that are shown, for returning to them. */
  get current(): Destination {
    return { ...toView(this.view.getState()), mode: pageState.getState().mode };
  }

  /** A view that the user asks for also replaces Explore or a comparison. Text mode shows any view, so it stays. */
  readonly navigate = (destination: Destination, { isScripted = false }: NavigateOptions = {}): void => {
    const { view: name, subject, ...parts } = destination;
    if (name ?? parts.mode) this.isChosen = !isScripted;
    const showsStage = name !== undefined && !isScripted && pageState.getState().mode !== 'text';
    // Dropped files belong to one opening of the dialog, so that opening it again doesn't copy them again.
    const page = { ...(showsStage && { mode: 'stage' as const }), ...('dialog' in parts && { droppedFiles: null }) };
    if (showsStage || Object.keys(parts).length > 0) pageState.setState({ ...page, ...parts });
    if (name ?? 'subject' in destination) this.stageView.setState({ ...(name && { name }), subject });
  };

  /** Shows a view or a mode for a script. The returned function goes back, unless another was opened meanwhile. */
  borrow(destination: Destination): () => void {
    const before = this.current;
    this.navigate(destination, SCRIPTED);
    const [view, { mode }] = [this.view.getState(), pageState.getState()];
    return () => {
      if (destination.mode && pageState.getState().mode === mode) this.navigate({ mode: before.mode }, SCRIPTED);
      if (destination.view && this.view.getState() === view)
        this.navigate({ view: before.view, subject: before.subject }, SCRIPTED);
    };
  }
}
