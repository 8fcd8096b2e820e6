import { Keys } from '../../../src/simulation/cluster/observe/keys.ts';

const keys = new Keys();

/** Converts an etcd key such as `/registry/pods/default/web` to `pods/default/web`. Other strings are unchanged. */
export const objectKeyOf = (about: string): string => keys.fromEtcd(about)?.key ?? about;

/** Matches a span's subject against a pattern in which `*` matches any text without a slash. */
export function aboutMatches(pattern: string, about: string): boolean {
  const source = pattern
    .split('*')
    .map((part) => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'))
    .join('[^/]*');
  return new RegExp(`^${source}$`).test(about);
}
