import { serverTag } from './server-tags.ts';

const LOOPBACK = /^(localhost|127\.[\d.]+|\[::1\])$/;

/** The page's URL for other people: no fragment, no credentials, and no `token` parameter. */
export function pageAddress(): string {
  const url = new URL(location.href);
  url.username = url.password = url.hash = '';
  url.search = location.search
    .slice(1)
    .split('&')
    .filter((pair) => !new URLSearchParams(pair).has('token'))
    .join('&');
  return url.href;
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
