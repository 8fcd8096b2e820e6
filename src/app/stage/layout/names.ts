/** Compares names as people number them: node-2 before node-10. */
export function compareNames(a: string, b: string): number {
  const [left, right] = [/^(.*?)(\d*)$/.exec(a)!, /^(.*?)(\d*)$/.exec(b)!];
  if (left[1] !== right[1]) return left[1]! < right[1]! ? -1 : 1;
  return Number(left[2]) - Number(right[2]) || (a < b ? -1 : a > b ? 1 : 0);
}

const hostOf = (name: string): string => name.replace(/\.[a-z].*/, '');

/** A node's name without its domain, unless another node has the same host name: `ip-10-0-1-7.ec2.internal`. */
export function shortNodeName(name: string, nodes: readonly { readonly name: string }[]): string {
  const host = hostOf(name);
  return host === name || nodes.some((other) => other.name !== name && hostOf(other.name) === host) ? name : host;
}
