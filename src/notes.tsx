import './app/ui/tokens.css';
import './app/ui/base.css';
import './app/ui/parts.css';
import './app/ui/controls.css';
import { createRoot } from 'react-dom/client';
import { changeLanguage, translate } from './app/i18n/index.ts';
import { applyTheme } from './app/theme.ts';
import { styleNonce } from './app/ui/style-nonce.ts';
import type { NotesWindow } from './app/feature-api/notes-window.ts';

Object.assign(globalThis, { __webpack_nonce__: styleNonce });

let stopFollowing: (() => void) | undefined;
function themed(theme: Parameters<typeof applyTheme>[0]): void {
  stopFollowing?.();
  stopFollowing = applyTheme(theme, 'system');
}
themed('system');
// Not the registry, because the descriptors need the whole app, which a phone shouldn't download for a ballot.
const windows = Object.values(
  import.meta.glob<NotesWindow>('./features/*/page/*/notes-window.ts', { eager: true, import: 'notesWindow' }),
);
const found = windows.find(({ matches }) => matches(location.hash));
const root = createRoot(document.getElementById('root')!);
function render(): void {
  const { hash } = location;
  if (found) root.render(<found.View key={hash} hash={hash} applyTheme={themed} />);
  else root.render(<p role="alert">{translate('notices')('link-unsupported')}</p>);
}
void Promise.all([changeLanguage(navigator.language.startsWith('ko') ? 'ko' : 'en'), found?.texts.load()]).then(() => {
  render();
  // A phone may open the next question in the same tab.
  addEventListener('hashchange', render);
});
