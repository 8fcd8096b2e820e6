import type { NodeGroup } from './node-groups-file.ts';
import type { NodeSpec } from './topology-file.ts';

/** Returns the shortest list of groups that expands to these nodes. */
export function groupsOf(nodes: readonly NodeSpec[]): NodeGroup[] {
  const groups: NodeGroup[] = [];
  for (let at = 0; at < nodes.length;) {
    const length = runFrom(nodes, at);
    groups.push(length < 2 ? nodes[at]! : groupOf(nodes.slice(at, at + length)));
    at += Math.max(1, length);
  }
  return groups;
}

const numbered = /^(.*)-(0|[1-9]\d*)$/;
const make = ({ name: _, zone: __, ...rest }: NodeSpec): string => JSON.stringify(rest);

/**
 * Counts the nodes starting at `from` that are identical, numbered consecutively, and spread round-robin over zones.
 */
function runFrom(nodes: readonly NodeSpec[], from: number): number {
  const [, name, index] = numbered.exec(nodes[from]!.name) ?? [];
  if (name === undefined) return 0;
  const like = make(nodes[from]!);
  let length = 1;
  while (
    from + length < nodes.length &&
    nodes[from + length]!.name === `${name}-${Number(index) + length}` &&
    make(nodes[from + length]!) === like
  )
    length++;
  const turn = turnOf(nodes, from, length);
  while (length > 1 && nodes[from + length - 1]!.zone !== nodes[from + ((length - 1) % turn)]!.zone) length--;
  const broken = nodes.slice(from, from + length).findIndex(({ zone }, i) => zone !== nodes[from + (i % turn)]!.zone);
  return broken < 0 ? length : broken;
}

/** Returns the number of nodes after which the first zone repeats. */
function turnOf(nodes: readonly NodeSpec[], from: number, length: number): number {
  const again = nodes.slice(from + 1, from + length).findIndex(({ zone }) => zone === nodes[from]!.zone);
  return again < 0 ? length : again + 1;
}

function groupOf(nodes: readonly NodeSpec[]): NodeGroup {
  const [, name, index] = numbered.exec(nodes[0]!.name)!;
  const { name: _, zone: __, ...rest } = nodes[0]!;
  const zones = nodes.slice(0, turnOf(nodes, 0, nodes.length)).map(({ zone }) => zone);
  return { name: name!, count: nodes.length, ...(index === '1' ? {} : { firstIndex: Number(index) }), zones, ...rest };
}
