import { decodeBase64, encodeBase64 } from '../../../apimachinery/base64.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import type { Dict, Value } from '../../../apimachinery/go-template/values.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { leavesOf } from '../chart/values.ts';

// Sharing a session warns about Secrets, unless they hold nothing that the user might want to keep private.

interface Configured {
  readonly config?: Dict | undefined;
  readonly chart: { readonly values: Dict | null };
}

const CREDENTIAL = /pass(word|wd|phrase)?$|pwd$|secret$|token$|.key$|credentials?$/i;
/** Names of Secrets, of their keys and of labels. */
const REFERENCE = /^existing|pullSecret|topologyKey/i;

const textsIn = (values: Value) =>
  leavesOf(values)
    .filter(([, value]) => value && value !== true)
    .map(([path, value]) => [path, textOf(value)] as const);

/** Whether a value looks like a credential: by its key, by the `name` beside it, or as a URL with a password. */
export function hasCredentials({ config, chart }: Configured): boolean {
  return textsIn([config, chart.values]).some(([path, text]) => {
    const key = path.at(-1) === 'name' && /^[A-Z\d_]+$/.test(text) ? text : path.at(-1)!;
    return (CREDENTIAL.test(key) && !REFERENCE.test(key)) || /:\/\/[^\s:/@]*:[^\s@]+@/.test(text);
  });
}

/**
 * The base64 values of a rendered Secret that contain none of the release's values, such as a random password. A Secret
 * in the user's own template is noticed where that file is written.
 */
export function generatedValues({ data, stringData }: KubeObject, { config, chart }: Configured): string[] {
  const given = textsIn([config, chart.values]).map(([, text]) => text);
  // A short value, such as a replica count, is in a random password by chance.
  const isGiven = (text: string): boolean => given.some((one) => (one.length < 4 ? text === one : text.includes(one)));
  const encoded = [
    ...Object.values(data ?? {}).map(String),
    ...Object.values(stringData ?? {}).map((text) => encodeBase64(String(text))),
  ];
  return encoded.filter((value) => !isGiven(value) && !isGiven(decodeBase64(value)));
}
