import { createStore } from 'zustand/vanilla';
import { Draft } from '../../state/storage/draft.ts';
import { store } from '../../state/index.ts';
import { examples } from './examples.ts';

/** The text of the Manifest panel. It outlives the panel. */
export const draft = new Draft('kubeglass.manifest', examples.deployment, (notice) => store().tell(notice));

/** Whether the editor should take the focus once it's shown. */
export const wantsFocus = createStore(() => false);

/** Opens the Manifest panel with an example. On a touch screen it doesn't take the focus, which opens the keyboard. */
export function editExample(text: string): void {
  draft.replace(text, 'example');
  store().settings.getState().change({ drawerOpen: true, drawerPanel: 'manifest' });
  wantsFocus.setState(!matchMedia('(pointer: coarse)').matches);
}
