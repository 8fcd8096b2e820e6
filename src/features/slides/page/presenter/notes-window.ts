import { createElement } from 'react';
import type { NotesWindow } from '../../../../app/feature-api/notes-window.ts';
import { texts } from '../../text/index.ts';
import { Notes } from './Notes.tsx';

export const notesWindow: NotesWindow = {
  matches: (hash) => !hash.includes('='),
  texts: texts.lazy,
  View: ({ hash, applyTheme }) => createElement(Notes, { id: hash.slice(1), applyTheme }),
};
