import { showGuide } from '../../../app/shell/column/panes.ts';
import { navigate, store } from '../../../app/state/index.ts';

/** Leaves a private cluster for the shared one. */
export function returnToClass(): void {
  void store().open('');
  store().activity.endLesson();
  navigate({ presenting: false });
  showGuide();
}
