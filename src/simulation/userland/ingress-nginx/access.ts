import { decodeBase64 } from '../../apimachinery/base64.ts';
import { isInCidr } from '../../apimachinery/cidr.ts';
import type { HttpAnswer, PacketRequest } from '../../contracts/programs.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { page } from '../reverse-proxy/pages.ts';
import { apr1 } from './apr1.ts';

/** Who may use an Ingress's paths. */
export interface Access {
  readonly allowed: readonly string[];
  readonly denied: readonly string[];
  readonly auth?: { readonly secret: string; readonly isMap: boolean; readonly realm: string };
}

/** Returns the data of the Secret `namespace/name`, or undefined if it doesn't exist. */
export type SecretData = (key: string) => Readonly<Record<string, string>> | undefined;

const RANGE = /^((\d{1,3}\.){3}\d{1,3}|[\da-f]*:[\da-f:]+)(\/\d{1,3})?$/i;
const rangesOf = (text: string): string[] => text.split(',').flatMap((one) => one.trim() || []);

export function accessOf(text: (annotation: string) => string, namespace: string): Access {
  const secret = text('auth-secret');
  const auth = {
    secret: secret.includes('/') ? secret : `${namespace}/${secret}`,
    isMap: text('auth-secret-type') === 'auth-map',
    realm: text('auth-realm'),
  };
  return {
    allowed: rangesOf(text('allowlist-source-range') || text('whitelist-source-range')),
    denied: rangesOf(text('denylist-source-range')),
    ...(text('auth-type') === '' ? {} : { auth }),
  };
}

/** Returns the password hashes by user name, or undefined if the Secret or its `auth` key is missing. */
function usersOf({ secret, isMap }: NonNullable<Access['auth']>, secrets: SecretData): Map<string, string> | undefined {
  const data = secrets(secret);
  if (data && isMap) return new Map(Object.entries(data).map(([user, hash]) => [user, decodeBase64(hash).trim()]));
  if (data?.['auth'] === undefined) return undefined;
  const lines = decodeBase64(data['auth']).split('\n');
  return new Map(lines.map((line) => line.trim().split(':') as [string, string]));
}

/**
 * Differs: basic authentication in an Ingress checks `$apr1$` and `{PLAIN}` passwords. For other hashes, it accepts any
 * password and logs that. `auth-type: digest` works like `basic`.
 */
function isAuthenticated(users: Map<string, string>, authorization: string, log: (line: string) => void): boolean {
  const [user, password = ''] = decodeBase64(/^Basic\s+([\w+/]+=*)$/i.exec(authorization)?.[1] ?? '').split(/:(.*)/s);
  const hash = users.get(user);
  if (hash === undefined) return false;
  if (hash.startsWith('$apr1$')) return apr1(password, hash.split('$')[2]) === hash;
  if (!/^(\$\w+\$|\{S?SHA\})/.test(hash)) return hash === `{PLAIN}${password}`;
  log(notSimulatedNote(`the password hash of user "${user}"`, 'any password is accepted'));
  return true;
}

/**
 * Returns the response that refuses a request, or undefined if it may pass. An invalid setting closes the path with
 * 503. Source: the documentation of ingress-nginx, "Whitelist source range" and "Authentication".
 */
export function refusal(
  { allowed, denied, auth }: Access,
  { source = '127.0.0.1', headers }: PacketRequest,
  secrets: SecretData,
  log: (line: string) => void,
): HttpAnswer | undefined {
  const users = auth && usersOf(auth, secrets);
  if ((auth && !users) || ![...allowed, ...denied].every((range) => RANGE.test(range))) return page(503);
  const hasSource = (range: string): boolean => isInCidr(source, range);
  if (denied.some(hasSource) || (allowed.length > 0 && !allowed.some(hasSource))) return page(403);
  if (!auth || isAuthenticated(users!, headers?.['authorization'] ?? '', log)) return undefined;
  return { ...page(401), headers: { 'WWW-Authenticate': `Basic realm="${auth.realm}"` } };
}
