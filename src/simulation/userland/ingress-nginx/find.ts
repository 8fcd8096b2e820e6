import { patternOf } from '../nginx/patterns.ts';
import { CATCH_ALL, type Location, type Server, type Site } from './site.ts';

/**
 * Finds the server for a `Host` header: an exact match, then a wildcard for its first label, then the default server.
 * Source: ingress-nginx v1.12 internal/ingress/controller/template, buildServerName.
 */
export function serverFor(site: Site, host: string): Server {
  const name = host.replace(/:\d+$/, '').toLowerCase();
  return site.get(name) ?? site.get(name.replace(/^[\w-]+\./, '*.')) ?? site.get(CATCH_ALL)!;
}

/**
 * Finds the location for a path (without its query): an exact match, then the longest prefix. With regex paths, the
 * first match wins.
 */
export function locationFor({ locations, hasPatterns }: Server, path: string): Location | undefined {
  if (hasPatterns) return locations.find((one) => patternOf(`^${one.path}`, true).test(path));
  return (
    locations.find((one) => one.isExact && one.path === path) ??
    locations.find((one) => !one.isExact && path.startsWith(one.path))
  );
}

/** Returns the URI to send to the pod, after applying any rewrite-target. */
export function rewritten({ path: pattern, wishes }: Location, uri: string): string {
  const target = wishes?.rewriteTarget ?? '';
  const [path, query] = uri.split(/\?(.*)/s);
  if (target === '' || target === pattern) return uri;
  const found = patternOf(pattern, true).exec(path);
  if (!found) return uri;
  const made = target.replace(/\$(\d)/g, (_, group: string) => found.groups[Number(group)] ?? '');
  return query === undefined ? made : `${made}${made.includes('?') ? '&' : '?'}${query}`;
}
