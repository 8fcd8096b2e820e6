import './app/ui/tokens.css';
import './app/ui/base.css';
import './app/ui/controls.css';
import { createRoot } from 'react-dom/client';
import { changeLanguage, loadTexts } from './app/i18n/index.ts';
import { asksClass } from './features/classroom/page/poll/question-link.ts';
import { Ballot } from './features/classroom/page/poll/Ballot.tsx';
import { Notes } from './features/slides/page/presenter/Notes.tsx';
import { applyTheme } from './app/theme.ts';
import { styleNonce } from './app/ui/style-nonce.ts';

Object.assign(globalThis, { __webpack_nonce__: styleNonce });

let stopFollowing: (() => void) | undefined;
function themed(theme: Parameters<typeof applyTheme>[0]): void {
  stopFollowing?.();
  stopFollowing = applyTheme(theme, 'system');
}
themed('system');
await Promise.all([changeLanguage(navigator.language.startsWith('ko') ? 'ko' : 'en'), loadTexts()]);
const { hash } = location;
createRoot(document.getElementById('root')!).render(
  asksClass(hash) ? <Ballot hash={hash} /> : <Notes id={hash.slice(1)} applyTheme={themed} />,
);
