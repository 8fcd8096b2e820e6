import type { NotesWindow } from '../../../../app/feature-api/notes-window.ts';
import { pollTexts } from '../../text/index.ts';
import { Ballot } from './Ballot.tsx';
import { asksClass } from './question-link.ts';

export const notesWindow: NotesWindow = { matches: asksClass, texts: pollTexts, View: Ballot };
