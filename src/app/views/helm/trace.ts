// Follows a value to a template line and to what that line became. It compares texts and runs no template.
import { memoized } from '../../../protocol/collections.ts';
import { decode } from '../drawing/values.ts';
import { fieldOf, textAt, valueIn, type Revision, type TextFile } from './releases.ts';

/** A template line that reads values. */
export interface Use {
  readonly file: string;
  /** Literal text at the even positions, and `{{ actions }}` at the odd ones. */
  readonly parts: readonly string[];
  /** What each part became. Undefined unless exactly one line of the manifest can be this one. */
  readonly rendered: readonly string[] | undefined;
  readonly paths: readonly string[];
  /** Whether it writes a Secret, or a field or variable that is named like a credential. */
  readonly isPrivate: boolean;
}

const CREDENTIAL = /pass(word|wd|phrase|\b)|pwd|secret|token|credential|key\b/i;
const URL_WITH_PASSWORD = /:\/\/[^\s:/@]*:[^\s@]+@/;
/** A shorter value would be found in a Secret by chance. */
const MIN_SECRET_LENGTH = 4;
/** These bound the time that matching a line can take. */
const [MAX_PARTS, MAX_LINE] = [7, 200];

export const pathsIn = (text: string): string[] => [...text.matchAll(/\.Values\.([\w.]+)/g)].map(([, path]) => path!);

/** Whether reading `read` includes the value at `path`. */
export const covers = (read: string, path: string): boolean => path === read || path.startsWith(`${read}.`);

const escaped = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** An action that only prints a value must have become that value. Any other can have become anything. */
function patternOf(action: string, revision: Revision): string {
  const path = /^\{\{\s*\$?\.Values\.([\w.]+)\s*(\|\s*quote\s*)?\}\}$/.exec(action)?.[1];
  const value = path === undefined ? undefined : valueIn(revision, path);
  return /string|number|boolean/.test(typeof value) ? `"?${escaped(String(value))}"??` : '.*';
}

function usesInFile({ path: file, text }: TextFile, revision: Revision): Use[] {
  const lines = text.split('\n');
  const output = revision.manifest.filter(({ path }) => path === file).flatMap((one) => one.text.split('\n'));
  const isSecret = /^kind: *["']?Secret\b/m.test(text);
  /** The lines with the same indentation and key correspond in order, if the template and its output have as many. */
  const renderedAs = (at: number, parts: readonly string[]): string[] | undefined => {
    const key = /^[ -]*[\w./-]+:/.exec(lines[at]!)?.[0];
    if (key === undefined || parts.length > MAX_PARTS) return undefined;
    const peers = (all: readonly string[]): string[] => all.filter((line) => line.startsWith(key));
    if (peers(lines).length !== peers(output).length) return undefined;
    const line = peers(output)[peers(lines.slice(0, at)).length]!.trim();
    const groups = parts.map((part, index) => `(${index % 2 ? patternOf(part, revision) : escaped(part)})`);
    return line.length > MAX_LINE ? undefined : new RegExp(`^${groups.join('')}$`).exec(line)?.slice(1);
  };
  return lines.flatMap((line, at) => {
    if (!line.includes('.Values.') || /^\s*(#|\{\{-? *\/\*)/.test(line)) return [];
    const parts = line.trim().split(/(\{\{.*?\}\})/);
    const paths = parts.flatMap((part, index) => (index % 2 ? pathsIn(part) : []));
    const name = parts[0]!.startsWith('value:') ? (lines[at - 1] ?? '') : parts[0]!;
    return { file, parts, paths, rendered: renderedAs(at, parts), isPrivate: isSecret || CREDENTIAL.test(name) };
  });
}

interface Traces {
  /** Those with a rendered line come first, and then those that set a field. */
  readonly uses: readonly Use[];
  /** The paths of the values that must not be drawn. */
  readonly hidden: ReadonlySet<string>;
}

function secretTexts({ manifest }: Revision): string[] {
  const texts = (object: unknown, field: string): string[] => Object.values(fieldOf(object, field) ?? {}).map(String);
  return manifest
    .filter(({ object }) => textAt(object, 'kind') === 'Secret')
    .flatMap(({ object }) => [
      ...texts(object, 'stringData'),
      ...texts(object, 'data').flatMap((text) => [text, decode(text)]),
    ]);
}

function trace(revision: Revision): Traces {
  const rank = ({ rendered, parts }: Use): number => (rendered?.[1] ? 0 : parts[0] ? 1 : 2);
  const uses = revision.templates
    .filter(({ path }) => !path.endsWith('NOTES.txt'))
    .flatMap((file) => usesInFile(file, revision))
    .sort((a, b) => rank(a) - rank(b));
  const secrets = secretTexts(revision);
  const privatePaths = uses.flatMap(({ isPrivate, paths }) => (isPrivate ? paths : []));
  const isHidden = (path: string, text: string): boolean =>
    CREDENTIAL.test(path) ||
    URL_WITH_PASSWORD.test(text) ||
    privatePaths.some((read) => covers(read, path)) ||
    secrets.some((secret) => (text.length < MIN_SECRET_LENGTH ? secret === text : secret.includes(text)));
  const hidden = [...revision.defaults, ...revision.given].filter(
    ([path, value]) => typeof value !== 'boolean' && isHidden(path, String(value)),
  );
  return { uses, hidden: new Set(hidden.map(([path]) => path)) };
}

export const tracesOf = memoized(trace);

/** The line that best shows what a value does. */
export const lineUsing = (revision: Revision, path: string): Use | undefined =>
  tracesOf(revision).uses.find(({ paths }) => paths.some((read) => covers(read, path)));

/** Whether no template can read a value, as after a typo. A nested value may be meant for a subchart, so it never counts. */
export const isUnused = ({ templates }: Revision, path: string): boolean =>
  !path.includes('.') &&
  !templates.some(({ text }) => new RegExp(`\\b${escaped(path)}\\b|\\.Values(?!\\.)`).test(text));
