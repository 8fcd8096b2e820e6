import { createStore } from 'zustand';
import { store } from '../../state/index.ts';

/** The key of the pod whose form was asked for and has yet to scroll into view, or ''. */
export const wantedForm = createStore<string>()(() => '');

/** Opens a pod's inspector at the form for its behavior. */
export function editBehavior(pod: string): void {
  store().selection.getState().select({ kind: 'object', key: pod }, 'overview');
  wantedForm.setState(pod, true);
}
