import { createStore } from 'zustand/vanilla';
import { showGuide } from '../../../app/shell/column/panes.ts';
import { navigate } from '../../../app/state/index.ts';
import { bufferTyping } from '../../../app/ui/early-letters.ts';

/** Whether the guide shows the editor. It's `behind` a story or a drill that began while it was open, until that ends. */
export const yamlPanel = createStore<'open' | 'behind' | undefined>()(() => undefined);

export function openEditor(): void {
  if (!document.querySelector('.own-yaml__text')) bufferTyping();
  yamlPanel.setState('open');
  showGuide();
  navigate({ view: 'app', dialog: null });
}
