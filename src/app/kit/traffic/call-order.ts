/** A call, by the keys of its two ends. */
export interface CallLink {
  readonly from: string;
  readonly to: string;
}

/** The linked keys, callers before callees. A cycle is entered where `start`, or else the first caller, reaches it. */
export function callOrder(links: readonly CallLink[], start?: string): string[] {
  const [seen, order] = [new Set<string>(), [] as string[]];
  const visit = (key: string): void => {
    if (seen.has(key)) return;
    seen.add(key);
    for (const { from, to } of links) if (from === key) visit(to);
    order.unshift(key);
  };
  const callers = links.map(({ from }) => from);
  if (start !== undefined && callers.includes(start)) visit(start);
  [...callers.filter((key) => !links.some(({ to }) => to === key)), ...callers].forEach(visit);
  return order;
}

/** The shortest way from one of `starts` to each key that they reach, nearest first. */
export function waysFrom(
  starts: readonly string[],
  links: readonly CallLink[],
): ReadonlyMap<string | undefined, readonly CallLink[]> {
  const ways = new Map(starts.map((key): [string, CallLink[]] => [key, []]));
  for (const [from, way] of ways)
    for (const link of links) if (link.from === from && !ways.has(link.to)) ways.set(link.to, [...way, link]);
  return ways;
}
