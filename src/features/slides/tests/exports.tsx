import { onTestFinished } from 'vitest';
import { showAndPress, type Exports } from '../../../../tests/harness/exports.tsx';
import { Download } from '../../lesson/page/editor/Actions.tsx';
import { drafts } from '../../lesson/page/editor/drafts.ts';
import { editorTexts } from '../../lesson/text/index.ts';
import { editDeck, saveDeck } from '../page/deck-file.ts';

async function downloadFromEditor(): Promise<void> {
  onTestFinished(() => drafts.source.edit(''));
  await Promise.all([editorTexts.load(), editDeck()]);
  await showAndPress(<Download file="source" />, /Download/);
}

export const exported: Exports = {
  'page/deck-file.ts': {
    deck: { asks: 'Download anyway', make: async () => void saveDeck() },
    'deck in the lesson editor': { asks: 'Download anyway', make: downloadFromEditor },
  },
};
