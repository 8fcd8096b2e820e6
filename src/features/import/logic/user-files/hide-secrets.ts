// The page runs this too, so it must not import the simulation's kinds.
import { encodeBase64 } from '../../../../simulation/apimachinery/base64.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import { decodeAll } from '../read.ts';
import {
  entriesOf,
  MIN_COPY_LENGTH,
  PLACEHOLDER,
  type Replace,
  replaceCopies,
  replaceIn,
  replacerOf,
} from '../secret-copies.ts';
import type { ImportFile } from '../types.ts';
import { isSecretLike, spellingsOf, takeValues, valuesInLines } from './secret-values.ts';
import { type Fields, mapsIn, stringsUnder } from './walk.ts';

/** Finds a Secret in a comment, or in a text that can't be parsed. */
export const SECRET_TEXT = /kind\W{1,9}secret|stringData|type\W{1,9}Opaque/i;

/** The fields that identify something. A value that is part of one is public anyway. */
const IDENTIFIER = /^(apiVersion|kind|name|namespace|image|key|host|mountPath|app|\w+Name|\w*[tT]ype|\w+Policy)$/;

const WORD = /[^\s"'=:@;,&]+/g;
const BEFORE_PASSWORD = /(pass(word|wd|phrase)?|pwd|secret|token|[_-]key|pin)["'=:\s]+$/i;

/** A short value also occurs by chance, so it's replaced only as a whole word where a password belongs. */
function shortReplacerOf(values: readonly string[]): Replace {
  const short = new Set(values.filter((one) => one.length < MIN_COPY_LENGTH && !/^(true|false|yes|no|.)$/.test(one)));
  return (text, label) => {
    if (short.has(text) && BEFORE_PASSWORD.test(`${label} `)) return PLACEHOLDER;
    return text.replace(WORD, (word, at: number) => {
      if (!short.has(word)) return word;
      const isInUrl = text[at - 1] === ':' && text[at + word.length] === '@';
      return isInUrl || BEFORE_PASSWORD.test(text.slice(Math.max(0, at - 40), at)) ? PLACEHOLDER : word;
    });
  };
}

/** The names that an app's hosts, programs and directories are made of. */
const publicNamesOf = (documents: readonly unknown[]): string[] => [
  ...(mapsIn(documents) as Partial<KubeObject>[]).flatMap(({ kind, metadata }) =>
    kind === 'Service' ? `${metadata?.name}.${metadata?.namespace ?? 'default'}.svc.cluster.local` : [],
  ),
  ...stringsUnder(documents, /^image$/),
];

export interface SecretHider {
  /** Replaces the Secret values and their copies in a parsed document, in place. */
  (document: unknown): void;
  /** Replaces the copies in a text. In a Secret's own comments, a short value or a public name is a copy too. */
  readonly inText: (text: string, isInSecret?: boolean) => string;
}

/** Collects the Secret values of all files, including those of documents that are invalid or can't be parsed. */
export function secretHiderFor(files: readonly ImportFile[]): SecretHider {
  const decoded = files.flatMap(({ text }) => decodeAll(text));
  const documents = decoded.map((one) => ('value' in one ? one.value : undefined));
  const found = decoded.flatMap(({ document: { text } }, index) => {
    const maps = mapsIn(documents[index]);
    if (maps.length === 0 && SECRET_TEXT.test(text)) return valuesInLines(text);
    return maps.filter(isSecretLike).flatMap((secret) => takeValues(secret));
  });
  const values = [...new Set(found.flatMap(spellingsOf))];
  const [long, short] = [replacerOf(values, publicNamesOf(documents)), shortReplacerOf(values)];
  const inSettings: Replace = (text, label) => short(long(text, label), label);
  const names = [...stringsUnder(documents, IDENTIFIER), ...mapsIn(documents).flatMap(Object.keys)].join('\n');
  const elsewhere = replacerOf(values.filter((value) => !names.includes(value)));
  const hide = (document: unknown): void => {
    for (const secret of mapsIn(document).filter(isSecretLike)) takeValues(secret);
    if ((document as Fields | null)?.['kind'] === 'CustomResourceDefinition') return;
    replaceCopies(document, inSettings);
    for (const map of mapsIn(document)) {
      if (/^configmap/i.test(String(map['kind']))) replaceIn(map['data'], inSettings);
      replaceIn(map['binaryData'], (text) => (elsewhere(text, '') === text ? text : encodeBase64(PLACEHOLDER)));
      replaceIn(map, (text, label) => (IDENTIFIER.test(label) ? text : short(elsewhere(text, label), label)));
      for (const [key, value] of entriesOf(map))
        if (typeof value === 'number' && elsewhere(String(value), key) === PLACEHOLDER) map[key] = 0;
    }
  };
  const [anywhere, words] = [replacerOf(values), new Set(values)];
  const inSecret: Replace = (text) => anywhere(text, '').replace(WORD, (one) => (words.has(one) ? PLACEHOLDER : one));
  return Object.assign(hide, {
    inText: (text: string, isInSecret = false) => (isInSecret ? inSecret : inSettings)(text, ''),
  });
}
