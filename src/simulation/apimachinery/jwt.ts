import { toBase64url } from '@exodus/bytes/base64.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { readJson } from './json-syntax.ts';
import { decodeBase64 } from './base64.ts';
import { bytesOfContent } from './binary.ts';

const HEADER = { alg: 'HS256', kid: 'kubeglass', typ: 'JWT' };

const encoded = (value: object): string => toBase64url(bytesOfContent(JSON.stringify(value)));
const signatureOf = (text: string, key: string): string =>
  toBase64url(hmac(sha256, bytesOfContent(key), bytesOfContent(text)));

/** A JSON Web Token with those claims, signed with HMAC-SHA-256 (RFC 7519). */
export function signToken(claims: object, key: string): string {
  const signed = `${encoded(HEADER)}.${encoded(claims)}`;
  return `${signed}.${signatureOf(signed, key)}`;
}

/** Returns a token's claims without verifying its signature, or undefined if it's malformed. */
export function readToken(token: string): Readonly<Record<string, unknown>> | undefined {
  const parts = token.split('.');
  if (parts.length !== 3 || /[^\w-]/.test(parts[1])) return undefined;
  const read = readJson(decodeBase64(parts[1]));
  return 'value' in read && read.value instanceof Object ? (read.value as Record<string, unknown>) : undefined;
}

/** Returns a token's claims if it was signed with `key`, or undefined otherwise. */
export function verifyToken(token: string, key: string): Readonly<Record<string, unknown>> | undefined {
  const end = token.lastIndexOf('.');
  if (end < 0 || signatureOf(token.slice(0, end), key) !== token.slice(end + 1)) return undefined;
  return readToken(token);
}

/** Creates a JWS with detached content (RFC 7515, appendix F). */
export function signDetached(text: string, keyId: string, key: string): string {
  const header = encoded({ alg: 'HS256', kid: keyId });
  return `${header}..${signatureOf(`${header}.${toBase64url(bytesOfContent(text))}`, key)}`;
}
