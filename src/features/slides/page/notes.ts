import { keep, kept, navigate, pageState } from '../../../app/state/index.ts';
import { isSingleFile } from '../../../app/ui/single-file.ts';
import { lazyAction } from '../../../app/ui/lazy.tsx';

/** Kept in sessionStorage, so that the page reconnects to its presenter window after a reload. */
const KEY = 'kubeglass.notes-window';

const connectNotes = lazyAction(() => import('./presenter/stage-end.ts').then((module) => module.connectNotes));

let connected = '';

function connect(id: string): void {
  if (connected === id) return;
  connected = id;
  void connectNotes(id, {
    isShown: () => pageState.getState().dialog === 'classCode',
    show: (isShown) => navigate({ dialog: isShown ? 'classCode' : null }),
  });
}

/** Connects to the presenter window that was open before a reload, if any. */
export function reconnectNotes(): void {
  if (remembered() !== '') connect(remembered());
  else connected = '';
}

/** Opens the presenter window and connects to it. Call it from a user gesture. */
export function openNotes(): void {
  const id = connected || remembered() || Math.random().toString(36).slice(2);
  keep(KEY, id, 'tab');
  const page = isSingleFile() ? '?notes' : './notes.html';
  window.open(`${page}#${id}`, `kubeglass-notes-${id}`, 'popup,width=560,height=820');
  connect(id);
}

const remembered = (): string => kept(KEY, 'tab') ?? '';
