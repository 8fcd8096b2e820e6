import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { decodeBase64, encodeBase64 } from '../../../apimachinery/base64.ts';
import adler32 from 'adler-32';
import { toYaml, tryYaml } from '../../../../yaml/index.ts';
import type { Budget } from '../../../apimachinery/go-template/budget.ts';
import {
  copyOf,
  fn,
  type Functions,
  isDict,
  kindOf,
  metered,
  refuse,
  toPlain,
  type Value,
  weightOf,
} from '../../../apimachinery/go-template/values.ts';
import { goJson, goJsonIndented } from '../../kubectl/printers/json.ts';
import { byteLength, bytesOfContent } from '../../../apimachinery/binary.ts';

type Parsed = { readonly value: unknown } | { readonly error: { readonly message: string } };

export function tryJson(text: string): Parsed {
  try {
    return { value: JSON.parse(text) };
  } catch {
    return { error: { message: 'invalid JSON' } };
  }
}

/** Pays for parsing a text, by its length and by the characters that can start a value. Throws LimitError. */
export function payForYaml(budget: Budget, text: string): void {
  budget.spend(text.length / 4);
  for (const marks = /[\n,[{]|[:-] /g; marks.test(text);) budget.spend(5);
}

const parseJson = (_: Budget, text: string): Parsed => tryJson(text);
const parseYaml = (budget: Budget, text: string): Parsed => (payForYaml(budget, text), tryYaml(text));

/** Helm returns the error in place of the data. */
const reader = (parse: (budget: Budget, text: string) => Parsed, isList: boolean) =>
  metered('s', (budget, text) => {
    const parsed = parse(budget, text);
    const value = 'value' in parsed ? ((parsed.value as Value) ?? (isList ? [] : {})) : undefined;
    budget.spend(2 * weightOf(value));
    if (isList ? Array.isArray(value) : isDict(value)) return copyOf(value);
    const message =
      'error' in parsed ? parsed.error.message : `cannot unmarshal ${kindOf(value)} into a ${isList ? 'list' : 'map'}`;
    return isList ? [message] : { Error: message };
  });

export const yamlOf = (value: Value): string => toYaml(toPlain(value)).replace(/\n$/, '');
const digest = (hash: (bytes: Uint8Array) => Uint8Array) => fn('s', (text) => bytesToHex(hash(bytesOfContent(text))));

export const encodingFunctions: Functions = {
  toYaml: fn('d', yamlOf),
  toYamlPretty: fn('d', yamlOf),
  toJson: fn('d', goJson),
  toPrettyJson: fn('d', (value) => goJsonIndented(value, '  ')),
  toRawJson: fn('d', (value) =>
    goJson(value).replace(/\\(?:u00(3c|3e|26)|.)/g, (all, code?: string) =>
      code ? String.fromCharCode(parseInt(code, 16)) : all,
    ),
  ),
  fromYaml: reader(parseYaml, false),
  fromYamlArray: reader(parseYaml, true),
  fromJson: reader(parseJson, false),
  fromJsonArray: reader(parseJson, true),
  mustFromJson: metered('s', (budget, text) => {
    const parsed = tryJson(text);
    return 'value' in parsed
      ? (budget.spend(weightOf(parsed.value as Value)), parsed.value as Value)
      : refuse(parsed.error.message);
  }),
  b64enc: metered('s', (budget, text) => (budget.spend(2 * byteLength(text)), encodeBase64(text))),
  b64dec: fn('s', (text) => {
    const at = text.search(/[^A-Za-z\d+/=\r\n]/);
    return at < 0 ? decodeBase64(text) : `illegal base64 data at input byte ${at}`;
  }),
  sha1sum: digest(sha1),
  sha256sum: digest(sha256),
  sha512sum: digest(sha512),
  adler32sum: fn('s', (text) => String(adler32.buf(bytesOfContent(text)) >>> 0)),
};
