import type { SessionFile } from '../../../protocol/index.ts';
import { partsOf } from '../../../app/shell/links/link-name.ts';
import { figureIn } from './figure-link.ts';
import { deckNamed } from './present-lesson.ts';

/** The session for `#slides=ID` or `#step=3&…`. */
export function slidesSession(opens: string): Promise<SessionFile | undefined> {
  const { kind, value, name } = partsOf(opens);
  return kind === 'step' ? figureIn(value) : deckNamed(name);
}
