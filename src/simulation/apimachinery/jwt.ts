import { hmacSha256 } from './hmac.ts';

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
const HEADER = { alg: 'HS256', kid: 'kubeglass', typ: 'JWT' };

function base64Url(bytes: readonly number[]): string {
  let result = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const word = (bytes[i] << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    const letters =
      alphabet[(word >>> 18) & 63] + alphabet[(word >>> 12) & 63] + alphabet[(word >>> 6) & 63] + alphabet[word & 63];
    result += letters.slice(0, Math.min(4, bytes.length - i + 1));
  }
  return result;
}

function fromBase64Url(text: string): string | undefined {
  let result = '';
  let [bits, word] = [0, 0];
  for (const letter of text) {
    const value = alphabet.indexOf(letter);
    if (value < 0) return undefined;
    word = ((word << 6) | value) & 0xffff;
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    result += String.fromCharCode((word >>> bits) & 255);
  }
  return result;
}

/** Escapes non-ASCII characters in JSON, so that each character is one byte. */
const ascii = (json: string): string =>
  json.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
const encoded = (value: object): string =>
  base64Url(Array.from(ascii(JSON.stringify(value)), (character) => character.charCodeAt(0)));

/** A JSON Web Token with those claims, signed with HMAC-SHA-256 (RFC 7519). */
export function signToken(claims: object, key: string): string {
  const signed = `${encoded(HEADER)}.${encoded(claims)}`;
  return `${signed}.${base64Url(hmacSha256(key, signed))}`;
}

/** Returns a token's claims without verifying its signature, or undefined if it's malformed. */
export function readToken(token: string): Readonly<Record<string, unknown>> | undefined {
  const parts = token.split('.');
  if (parts.length !== 3) return undefined;
  const json = fromBase64Url(parts[1]);
  if (json === undefined) return undefined;
  try {
    const claims: unknown = JSON.parse(json);
    return typeof claims === 'object' && claims !== null ? (claims as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}

/** Returns a token's claims if it was signed with `key`, or undefined otherwise. */
export function verifyToken(token: string, key: string): Readonly<Record<string, unknown>> | undefined {
  const end = token.lastIndexOf('.');
  if (end < 0 || base64Url(hmacSha256(key, token.slice(0, end))) !== token.slice(end + 1)) return undefined;
  return readToken(token);
}

/** Creates a JWS with detached content (RFC 7515, appendix F). */
export function signDetached(text: string, keyId: string, key: string): string {
  const header = encoded({ alg: 'HS256', kid: keyId });
  const bytes = Array.from(text, (character) => character.charCodeAt(0) & 255);
  return `${header}..${base64Url(hmacSha256(key, `${header}.${base64Url(bytes)}`))}`;
}
