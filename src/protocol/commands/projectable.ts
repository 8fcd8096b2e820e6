import { mentionsSecret } from './secret-commands.ts';

export const HIDDEN = '•••';
/** Longer lines are cut, which also limits the time that the patterns take. */
const MAX_LENGTH = 200;

/** A shell word, or its rest. A quote that isn't closed, as in a shortened line, runs to the end. */
const VALUE = String.raw`(?:"[^"]*"?|'[^']*'?|[^\s"';|&])+`;
const after = (prefix: string): RegExp => new RegExp(`(${prefix})${VALUE}`, 'gi');

/** Where command lines carry credentials. Each pattern's first group stays, and the rest is hidden. */
const secretValues: readonly RegExp[] = [
  /(--(?:from-literal|env)[= ]\s*["'][^="']*=)[^"']*/g,
  after(String.raw`--(?:from-literal|env)[= ]\s*[^\s="']*=`),
  after(String.raw`--[\w-]*(?:password|passwd|pass|token|secret|key|auth|user)[= ]\s*`),
  after(String.raw`(?:password|passwd|pass|pwd|token|secret|key|credentials?)\w*\\?["']?(?:=|:\s*)`),
  after(String.raw`\b(?:password|identified by)\s+(?=\\?["'])`),
  /(\b(?:Bearer|Basic)\s+)[^\s"']+/g,
  /(:\/\/[^\s:/@]*:)[^\s@]+(?=@)/g,
  after(String.raw`\b(?:curl\b[^|;]*?\s-u|redis-cli\b[^|;]*?\s(?:-a|auth)|(?:mongo|docker login)[^|;]*?\s-p)\s*`),
  after(String.raw`\b(?:mysql|mariadb)[^|;]*?\s-p`),
  // Anything can be a patch of a Secret, or become one through a pipe, a file or a variable.
  /(\bpatch\b(?=.*\bsecrets?\b).*?\s(?:-p|--patch)[= ]?).*/g,
  /(\b(?:echo|printf)\s).*?(?=\s*(?:\||>|$))/g,
  after(String.raw`<<<\s*|(?:^|[;&]\s*|\bexport\s+|\bset env\b.*\s)\w+=`),
];

/** Hides the values in a command line that may be secret. Applying it again changes nothing. */
export const hideValues = (line: string): string =>
  secretValues.reduce((text, pattern) => text.replace(pattern, `$1${HIDDEN}`), line);

/** The first line of a description, without secret values. The other lines are a manifest or a file, so they're left out. */
export function projectable(description: string): string {
  const [first = '', ...rest] = description.trim().split('\n');
  const line = hideValues(first.slice(0, MAX_LENGTH));
  // A manifest in one line, such as JSON that is passed to kubectl.
  const shown = mentionsSecret(first) ? line.replace(/\{.*/, HIDDEN) : line;
  return rest.length > 0 || first.length > MAX_LENGTH ? `${shown} …` : shown;
}
