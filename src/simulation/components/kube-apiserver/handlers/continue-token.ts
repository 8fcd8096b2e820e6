import { toBase64url } from '@exodus/bytes/base64.js';
import { bytesOfContent } from '../../../apimachinery/binary.ts';
import { decodeBase64 } from '../../../apimachinery/base64.ts';
import { readJson } from '../../../apimachinery/json-syntax.ts';
import { quote } from '../../../apimachinery/go-format.ts';

/**
 * Where a list continues, and at which revision (-1 means the latest). `start` is relative to the list's key prefix.
 */
interface ContinueToken {
  readonly revision: number;
  readonly start: string;
}

/** Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/storage/continue.go, EncodeContinue. */
export function encodeContinue({ revision, start }: ContinueToken): string {
  // This matches Go's JSON. The key ends in a NUL, which JSON has to escape.
  return toBase64url(bytesOfContent(JSON.stringify({ v: 'meta.k8s.io/v1', rv: revision, start })));
}

/** Returns the decoded token or an error message. Source: the same file, DecodeContinue. */
export function decodeContinue(text: string): ContinueToken | string {
  const illegalAt = /[^\w-]/.exec(text)?.index ?? (text.length % 4 === 1 ? text.length : -1);
  if (illegalAt >= 0) return `continue key is not valid: illegal base64 data at input byte ${illegalAt}`;
  const token = parse(decodeBase64(text));
  if (typeof token === 'string') return token;
  if (token.v !== 'meta.k8s.io/v1')
    return `continue key is not valid: server does not recognize this encoded version ${quote(String(token.v ?? ''))}`;
  if (typeof token.rv !== 'number' || token.rv === 0)
    return 'continue key is not valid: incorrect encoded start resourceVersion (version meta.k8s.io/v1)';
  if (typeof token.start !== 'string' || token.start === '')
    return 'continue key is not valid: encoded start key empty (version meta.k8s.io/v1)';
  return isClean(token.start)
    ? { revision: token.rv, start: token.start }
    : `continue key is not valid: ${token.start}`;
}

function parse(text: string): { v?: unknown; rv?: unknown; start?: unknown } | string {
  const read = readJson(text);
  if ('error' in read) return `continue key is not valid: ${read.error}`;
  const { value } = read;
  return typeof value === 'object' && value !== null
    ? value
    : 'continue key is not valid: json: cannot unmarshal into Go value of type storage.continueToken';
}

/** Rejects keys that escape the list's prefix, which would be a path traversal attack. */
const isClean = (start: string): boolean =>
  start
    .split('/')
    .every(
      (part, index, parts) =>
        part !== '.' && part !== '..' && (part !== '' || (index === parts.length - 1 && parts.length === 1)),
    );
