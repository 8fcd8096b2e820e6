// Finds the values of a Secret that may have any mistake in it, and replaces them so that the mistake stays.
import { hasRawBytes } from '../../../../simulation/apimachinery/binary.ts';
import { decodeBase64, encodeBase64 } from '../../../../simulation/apimachinery/base64.ts';
import { base64Error } from '../../../../simulation/kinds/schema/scalar.ts';
import { entriesOf, JSON_VALUES, PLACEHOLDER } from '../secret-copies.ts';
import type { Fields } from './walk.ts';

const NOT_BASE64 = 'placeholder-not-base64';
/** Valid base64 that `isPlainByChance` recognizes. */
const NOT_ENCODED = 'placeholder0';

/** The fields that aren't secret. Any other may be a misindented value. */
const PUBLIC_FIELD =
  /^(apiVersion|kind|type|immutable|(metadata )?(name|namespace)|metadata (generateName|uid|resourceVersion|creationTimestamp|labels \S+|(ownerReferences|managedFields|finalizers) .*|annotations \S*(kubernetes\.io|helm\.sh)\/(?!last-applied)\S+))$/;

/** Whether a map is meant as a Secret, even with a wrong or missing `kind`. A reference to a Secret has no content. */
export function isSecretLike(map: Fields): boolean {
  const { kind = map['Kind'], apiVersion } = map;
  const has = (field: RegExp): boolean => Object.keys(map).some((key) => field.test(key));
  if (/^secrets?$/i.test(String(kind))) return has(/^(meta|string)?data$/i) || (has(/^apiVersion$/) && !has(/^name$/));
  const isCore = !String(apiVersion).includes('.') && has(/^(apiVersion|metadata)$/);
  return isCore && (has(/^stringData$/i) || (has(/^data$/) && !/^c/i.test(String(kind))));
}

/** The text that a base64 value encodes, or undefined if its bytes aren't UTF-8. */
function decodeText(base64: string): string | undefined {
  const content = decodeBase64(base64);
  return hasRawBytes(content) ? undefined : content;
}

/** Whether a value such as `password` is a word or a number that is valid base64 only because of its length. */
const isPlainByChance = (value: string): boolean =>
  /^[A-Z]?[a-z]*\d*$/.test(value) && !base64Error(value) && decodeText(value) === undefined;

/** What is likely wrong with a valid value in `data`. Its placeholder would hide that from the run. */
export function mistakeIn(key: string, value: string): 'not-encoded' | 'newline' | undefined {
  if (isPlainByChance(value)) return 'not-encoded';
  return /(pass(word)?|pwd|user(name)?)$/i.test(key) && /^[^\s:]+\r?\n$/.test(decodeText(value) ?? '')
    ? 'newline'
    : undefined;
}

function isJsonObject(text = ''): boolean {
  try {
    return typeof JSON.parse(text) === 'object';
  } catch {
    return false;
  }
}

function placeholderFor(value: unknown, path: readonly string[]): unknown {
  if (typeof value !== 'string') return typeof value === 'number' ? 0 : false;
  const isEncoded = !path.some((step) => /^(stringData|annotations)$/i.test(step));
  if (isEncoded && base64Error(value)) return NOT_BASE64;
  if (isEncoded && isPlainByChance(value)) return NOT_ENCODED;
  const json = JSON_VALUES.get(path.at(-1)!);
  const text = json && isJsonObject(isEncoded ? decodeText(value) : value) ? json : PLACEHOLDER;
  return isEncoded ? encodeBase64(text) : text;
}

/** Replaces a Secret's values in place, each with one that is valid only if it was. Returns the old values. */
export function takeValues(fields: Fields, parent: readonly string[] = []): string[] {
  return entriesOf(fields).flatMap(([key, value]) => {
    const path = [...parent, key];
    // Without a space after the colon, or with `=`, the value is part of the key.
    if (/[:=]./.test(key) && parent[1] !== 'managedFields') {
      Reflect.deleteProperty(fields, key);
      fields[key.replace(/([:=])[^]*/, `$1${PLACEHOLDER}`)] = null;
      return [...valuesInLines(key), ...takeValues({ value }, path)];
    }
    if (typeof value === 'object') return value === null ? [] : takeValues(value as Fields, path);
    if (value === '' || value === undefined || PUBLIC_FIELD.test(path.join(' '))) return [];
    fields[key] = placeholderFor(value, path);
    if (parent.at(-1) === 'annotations') return [];
    const text = String(value as string | number | boolean);
    return /data$/i.test(key) || Array.isArray(fields) ? [text, ...valuesInLines(text.replaceAll(' ', '\n'))] : [text];
  });
}

/** What may be values in a Secret that can't be parsed. */
export const valuesInLines = (text: string): string[] =>
  text
    .split('\n')
    .flatMap((line) => (/[{}]/.test(line) ? [line, ...line.split(/[{},]/)] : line))
    .filter((line) => !/^\s*"?(apiVersion|kind|type|name|namespace|app|app\.kubernetes\.io\/\S+)"?:/.test(line))
    .map((line) =>
      line
        .replace(/^[\s-]*"?[\w.-]+"?\s*[:=]|\s#.*/g, '')
        .trim()
        .replace(/^["']|["'],?$/g, ''),
    );

/** The ways in which a value can be written elsewhere. */
export function spellingsOf(value: string): string[] {
  const texts = [value.trim(), (base64Error(value.trim()) ? undefined : decodeText(value))?.trim() ?? ''];
  const inUrl = (text: string): string => text.replace(/[^\w\ud800-\udfff]/g, encodeURIComponent);
  return texts
    .filter((text) => text !== '' && !text.startsWith(PLACEHOLDER) && text !== encodeBase64(PLACEHOLDER))
    .flatMap((text) => [text, encodeBase64(text), JSON.stringify(text).slice(1, -1), inUrl(text)]);
}
