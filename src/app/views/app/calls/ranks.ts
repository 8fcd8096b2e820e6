import { USERS, type Link } from './model.ts';

/** The linked keys, callers before callees. A cycle is entered where the users, or else the first caller, reach it. */
function callOrder(links: readonly Link[]): string[] {
  const [seen, order] = [new Set<string>(), [] as string[]];
  const visit = (key: string): void => {
    if (seen.has(key)) return;
    seen.add(key);
    for (const { from, to } of links) if (from === key) visit(to);
    order.unshift(key);
  };
  const callers = links.map(({ from }) => from);
  if (callers.includes(USERS)) visit(USERS);
  [...callers.filter((key) => !links.some(({ to }) => to === key)), ...callers].forEach(visit);
  return order;
}

/** Gives each linked key a rank after those of its callers. Unlike dagre's rankers, it can limit the keys per rank. */
export function ranksOf(links: readonly Link[], capacity = Infinity): Map<string, number> {
  const order = callOrder(links);
  const forward = links.filter(({ from, to }) => order.indexOf(from) < order.indexOf(to));
  const callersOf = (key: string): string[] => forward.flatMap(({ from, to }) => (to === key ? from : []));
  const calleesOf = (key: string): string[] => forward.flatMap(({ from, to }) => (from === key ? to : []));
  const depths = new Map<string, number>();
  for (const key of order.toReversed())
    depths.set(key, Math.max(0, ...calleesOf(key).map((to) => depths.get(to)! + 1)));
  const ranks = new Map<string, number>(order.includes(USERS) ? [[USERS, 0]] : []);
  const isFull = (rank: number): boolean => [...ranks.values()].filter((one) => one === rank).length >= capacity;
  const rest = order.filter((key) => key !== USERS).sort((a, b) => depths.get(b)! - depths.get(a)!);
  for (const key of rest) {
    let rank = Math.max(0, ...callersOf(key).map((from) => ranks.get(from)! + 1));
    while (isFull(rank)) rank++;
    ranks.set(key, rank);
  }
  // A workload that nothing calls moves next to its callees.
  for (const key of rest.filter((one) => callersOf(one).length === 0 && depths.get(one)! > 0)) {
    let rank = Math.min(...calleesOf(key).map((to) => ranks.get(to)!)) - 1;
    while (rank > ranks.get(key)! && isFull(rank)) rank--;
    ranks.set(key, rank);
  }
  const used = [...new Set(ranks.values())].sort((a, b) => a - b);
  return new Map([...ranks].map(([key, rank]) => [key, used.indexOf(rank)]));
}
