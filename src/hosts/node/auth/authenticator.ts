import { createHash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import { bearerOf, callerOf, markStudent, trust } from './caller.ts';
import { equal } from './equal.ts';
import { restrict } from './secret-access.ts';

/** `admin` has full access, `viewer` is read-only, and `subject` has a credential for kube-apiserver to check. */
export type Right = 'admin' | 'viewer' | 'subject';

interface Admission {
  readonly right: Right;
  /** The Set-Cookie header for a request whose URL held the token or the key. */
  readonly cookie?: string;
  /** Where to redirect a browser that opened the page with a token or key, so that the address bar doesn't show it. */
  readonly redirect?: string;
}

interface DoorRules {
  /** The value of `--token`, or undefined if no token is required. */
  readonly token?: string | undefined;
  /** With `--class`: returns the ID of the student who has a key. */
  readonly identify?: ((key: string) => string | undefined) | undefined;
}

const COOKIE = 'kubeglass-token';
const STUDENT_COOKIE = 'kubeglass-student';
const STUDENT_COOKIE_SECONDS = 30 * 24 * 3_600;
const PAGE = /^\/(?:index\.html|notes\.html)?(?:\?|$)/;
const admins = new Set(['system:masters']);
const reading = new Set(['GET', 'HEAD', 'OPTIONS']);
/** A GET of these subresources has side effects in a container or on its port. */
const reachingIn = /\/(exec|attach|portforward|proxy)(?:[/?#]|$)/;

/** The prefix of a kubeconfig's server path. It's followed by a key derived from the token, then the actual path. */
const keyed = /^\/kubeglass\/v1\/key\/([^/?]*)/;
export const keyPath = (key: string): string => `/kubeglass/v1/key/${key}`;
const keyOf = (token: string): string => createHash('sha256').update(`kubeconfig ${token}`).digest('base64url');

/** Why a viewer's request was refused. */
export const VIEWERS_ONLY_WATCH = 'access is read-only without the token of this server';

/**
 * Decides each request's access level. Without `--token`, the server listens only on loopback and clients are admins by
 * default. With it, a client without the token is a viewer unless it presents a cluster certificate or token.
 */
export class Authenticator {
  private readonly token: string | undefined;
  private readonly identify: DoorRules['identify'];
  private readonly hasSecrets: () => boolean;

  /** `hasSecrets` tells whether the running session contains Secrets. */
  constructor({ token, identify }: DoorRules, hasSecrets: () => boolean) {
    this.token = token;
    this.identify = identify;
    this.hasSecrets = hasSecrets;
  }

  /**
   * The path prefix that grants admin access, or empty if no token is required. kubectl sends no token over plain HTTP,
   * but it keeps the path of the server URL in its kubeconfig.
   */
  get adminPath(): string {
    return this.token === undefined ? '' : keyPath(keyOf(this.token));
  }

  /**
   * Call this first, once per request. It removes the token and the key from `incoming.url`, because API requests are
   * recorded in the session, which viewers can download.
   */
  admit(incoming: IncomingMessage): Admission {
    const { token } = this;
    const key = takeKey(incoming);
    const isPage = opensPage(incoming);
    const given = takeQueryTokens(incoming, (one) => isPage || (token !== undefined && equal(one, token)));
    const moved = isPage && (key !== '' || given.length > 0);
    const redirect = moved ? { redirect: `${key === '' ? '.' : ''}${incoming.url}` } : {};
    if (token === undefined) return { right: rightOf(incoming, 'admin'), ...redirect };
    const inUrl = equal(key, keyOf(token)) || given.some((one) => equal(one, token));
    if (!inUrl && !showsInHeaders(incoming, token)) return { right: this.withoutToken(incoming, key), ...redirect };
    trust(incoming);
    const setsCookie = inUrl && (isPage || given.length > 0);
    return { right: 'admin', ...(setsCookie ? { cookie: cookieFor(incoming, token) } : {}), ...redirect };
  }

  /**
   * ServiceAccount and bootstrap tokens are derived from the seed, which every viewer knows. They therefore give no
   * access to Secrets, and no write access (which could mount one) while the session contains any. In a class,
   * they give no access at all.
   */
  private withoutToken(incoming: IncomingMessage, key: string): Right {
    const right = rightOf(incoming, 'viewer');
    if (this.identify && right !== 'admin') {
      const id = this.identify(key || (bearerOf(incoming) ?? cookieOf(incoming, studentCookieName(incoming)) ?? ''));
      if (id === undefined) return (restrict(incoming), 'viewer');
      markStudent(incoming, id);
      return 'subject';
    }
    if (right !== 'viewer' && bearerOf(incoming) === undefined) return right;
    restrict(incoming);
    return right === 'subject' && !this.hasSecrets() ? right : 'viewer';
  }

  /** Whether the request is read-only. */
  static looks({ method = 'GET', url = '' }: IncomingMessage): boolean {
    const path = decoded(url);
    return reading.has(method) && path !== undefined && !reachingIn.test(path);
  }
}

/** The right that a cluster credential gives, or `otherwise` for a request without one. */
function rightOf(incoming: IncomingMessage, otherwise: Right): Right {
  const { credential } = callerOf(incoming);
  if (credential?.token !== undefined) return 'subject';
  if (credential?.groups === undefined) return otherwise;
  return credential.groups.some((group) => admins.has(group)) ? 'admin' : 'subject';
}

function showsInHeaders(incoming: IncomingMessage, token: string): boolean {
  const shown = [bearerOf(incoming), cookieOf(incoming, cookieName(incoming)), cookieOf(incoming, COOKIE)];
  return shown.some((one) => one !== undefined && (equal(one, token) || equal(one, keyOf(token))));
}

/** Browsers share cookies between ports, so two servers on one machine need different names. */
const cookieName = ({ socket }: IncomingMessage): string => `${COOKIE}-${socket.localPort}`;

/** A page can't add headers to every request, so it authenticates with a cookie. */
function cookieFor(incoming: IncomingMessage, token: string): string {
  return `${cookieName(incoming)}=${keyOf(token)}; ${cookieAttributes(incoming)}`;
}

const cookieAttributes = ({ socket }: IncomingMessage): string =>
  `HttpOnly; SameSite=Strict; Path=/${(socket as Partial<TLSSocket>).encrypted === true ? '; Secure' : ''}`;

const studentCookieName = ({ socket }: IncomingMessage): string => `${STUDENT_COOKIE}-${socket.localPort}`;

/** The cookie survives a browser restart, so that a student doesn't lose their name and namespace. */
export const studentCookie = (incoming: IncomingMessage, key: string): string =>
  `${studentCookieName(incoming)}=${key}; Max-Age=${STUDENT_COOKIE_SECONDS}; ${cookieAttributes(incoming)}`;

/** Whether a browser is navigating to one of the pages. */
const opensPage = ({ method, url = '', headers }: IncomingMessage): boolean =>
  method === 'GET' && PAGE.test(url) && headers.accept?.includes('text/html') === true;

function takeKey(incoming: IncomingMessage): string {
  const [start = '', key = ''] = keyed.exec(incoming.url ?? '') ?? [];
  if (start !== '') incoming.url = incoming.url!.slice(start.length).replace(/^(?!\/)/, '/');
  return key;
}

function cookieOf({ headers }: IncomingMessage, name: string): string | undefined {
  const found = new RegExp(`(?:^|;\\s*)${name}=([^;]*)`).exec(headers.cookie ?? '')?.[1];
  return found === undefined ? undefined : decoded(found);
}

/** Removes the `token` parameters that `isOurs` accepts from the URL and returns them. The rest is left as written. */
function takeQueryTokens(incoming: IncomingMessage, isOurs: (token: string) => boolean): readonly string[] {
  const { url = '' } = incoming;
  const at = url.indexOf('?');
  if (at < 0) return [];
  const taken: string[] = [];
  const rest = url
    .slice(at + 1)
    .split('&')
    .filter((pair) => {
      const token = new URLSearchParams(pair).get('token');
      if (token === null || !isOurs(token)) return true;
      taken.push(token);
      return false;
    });
  incoming.url = url.slice(0, at) + (rest.length === 0 ? '' : `?${rest.join('&')}`);
  return taken;
}

function decoded(text: string): string | undefined {
  try {
    return decodeURIComponent(text);
  } catch {
    return undefined;
  }
}
