import { serverTag } from './server-tags.ts';

const LOOPBACK = /^(localhost|127\.[\d.]+|\[::1\])$/;

/** The pairs of a query as they are written, without those that have one of these names. */
const pairsWithout = (search: string, names: readonly string[]): string[] =>
  search
    .slice(1)
    .split('&')
    .filter((pair) => pair !== '' && !names.some((name) => new URLSearchParams(pair).has(name)));

/** Replaces the `view` and `subject` parameters of a URL. */
export function withView(address: string, fields: { readonly view?: string; readonly subject?: string }): string {
  const url = new URL(address);
  const added = Object.entries(fields).map(
    ([name, value]) => `${name}=${encodeURIComponent(value).replaceAll('%2F', '/')}`,
  );
  url.search = [...pairsWithout(url.search, ['view', 'subject']), ...added].join('&');
  return url.href;
}

/** The page's URL for other people: no fragment, no credentials, no `token`, and not the view that it opened in. */
export function pageAddress(): string {
  const url = new URL(location.href);
  url.username = url.password = url.hash = '';
  url.search = pairsWithout(location.search, ['token']).join('&');
  return withView(url.href, {});
}

/** The page's URL for phones in the room. A loopback host name is replaced with the server's network address. */
export function roomAddress(): string {
  const url = new URL(pageAddress());
  const outside = serverTag('outside');
  if (outside !== undefined && LOOPBACK.test(url.hostname))
    url.hostname = outside.includes(':') ? `[${outside}]` : outside;
  return url.href;
}

/** Whether the page's URL works only on this machine. */
export const isOnlyHere = (): boolean =>
  location.protocol === 'file:' || LOOPBACK.test(new URL(roomAddress()).hostname);
