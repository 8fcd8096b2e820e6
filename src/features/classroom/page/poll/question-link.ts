import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js';
import { utf8fromString, utf8toString } from '@exodus/bytes/utf8.js';

/** A poll question for the class. */
export interface Question {
  readonly text: string;
  /** Two to six. */
  readonly choices: readonly string[];
}

export const LETTERS = 'ABCDEF';
const PREFIX = '#ask=';
const NOTES_PAGE = 'notes.html';

const POLL = /&poll=([\w-]+)$/;

/** The page that shows ballots. Without `notes.html`, it's the single file, whose host may need its query to find it. */
export const ballotPage = (page: string, hasNotesPage: boolean): string =>
  hasNotesPage ? new URL(NOTES_PAGE, page).href : `${page}${page.includes('?') ? '&' : '?'}notes`;

/**
 * Builds the URL that opens a question on a phone. It contains the whole question, so no server is needed. `page` is
 * the URL of the page that shows ballots, and `poll` is the ID under which votes are counted.
 */
export function questionAddress(page: string, { text, choices }: Question, poll?: string): string {
  const code = toBase64url(utf8fromString(JSON.stringify([text, ...choices])));
  return new URL(`${PREFIX}${code}${poll === undefined ? '' : `&poll=${poll}`}`, page).href;
}

/** Whether the URL fragment contains a question. */
export const asksClass = (hash: string): boolean => hash.startsWith(PREFIX);

/** Returns the poll ID under which the server counts votes, or undefined if there is none. */
export const pollIn = (hash: string): string | undefined => POLL.exec(hash)?.[1];

/** Decodes the question. Returns undefined if the URL is incomplete. */
export function questionIn(hash: string): Question | undefined {
  try {
    const said: unknown = JSON.parse(utf8toString(fromBase64url(hash.slice(PREFIX.length).replace(/[=&].*$/s, ''))));
    if (!Array.isArray(said) || !said.every((one) => typeof one === 'string')) return undefined;
    const [text = '', ...choices] = said;
    return choices.length < 2 || choices.length > LETTERS.length ? undefined : { text, choices };
  } catch {
    return undefined;
  }
}
