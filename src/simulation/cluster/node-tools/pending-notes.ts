import type { Engine } from '../../engine/index.ts';
import { settingNotesOf } from '../configuration/setting-notes.ts';

/** Takes the notes about components' settings, as lines to print after a command's `stdout`. Empty if there are none. */
export function takePendingNotes(engine: Engine, stdout = ''): string {
  const notes = settingNotesOf(engine).take();
  if (notes.length === 0) return '';
  return `${stdout === '' || stdout.endsWith('\n') ? '' : '\n'}${notes.join('\n')}\n`;
}
