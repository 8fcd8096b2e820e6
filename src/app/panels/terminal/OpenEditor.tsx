import { useEffect } from 'react';
import type { OutputRecord } from '../../../protocol/index.ts';
import { terminalDialogTexts } from '../../i18n/index.ts';
import { lazy } from '../../ui/lazy.tsx';

const EditDialog = lazy(() => import('./EditDialog.tsx').then((module) => module.EditDialog), {
  needs: [terminalDialogTexts],
});

function focusTerminal(): void {
  if (document.activeElement !== document.body) return;
  // Hidden terminals ignore this.
  for (const input of document.querySelectorAll<HTMLElement>('.xterm textarea')) input.focus();
}

/** Downloads and shows the editor for an `editor` record. When it closes, the terminal gets the focus back. */
export function OpenEditor({ record }: { readonly record: OutputRecord }) {
  useEffect(() => () => void setTimeout(focusTerminal), []);
  return <EditDialog key={`${record.terminal}/${record.edit}`} record={record} />;
}
