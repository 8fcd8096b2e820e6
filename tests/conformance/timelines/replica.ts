/**
 * Replaces generated pod names with a common one. `web-pod-3`, `web-rs-1-x7k2p` and `web-6d4cf56db6-x7k2p` all become
 * `web-pod`.
 */
export const withoutChance = (text: string): string =>
  text
    .replace(/\b([a-z]+(?:-[a-z]+)*?)-(?:rs-\d+|[bcdf0-9]{8,10})-[a-z0-9]{5}\b/g, '$1-pod')
    .replace(/\b([a-z]+(?:-[a-z]+)*?-pod)-(?:\d+|[a-z0-9]{5})\b/g, '$1');

/** Returns the name that a pod shares with its replicas, such as `web-pod`. Undefined if its name isn't generated. */
export function replicasOf(pod: string): string | undefined {
  const shared = withoutChance(pod);
  return shared === pod ? undefined : shared;
}
