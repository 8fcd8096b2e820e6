// Merges modules into few chunks, as long as nothing has to download much that it doesn't need.
import type { ModuleGraph } from './module-graph.ts';

/** What an `import()` may get on top of its own code: so many characters of source (about 40 KB gzipped), and a share. */
const SPARE_SIZE = 200_000;
const SPARE_SHARE = 0.25;

interface Chunk {
  readonly kind: string;
  readonly modules: readonly string[];
  readonly size: number;
  /** The chunks that this one imports, directly or not. */
  needs: ReadonlySet<Chunk>;
  /** For each load, whether it gets this chunk. */
  isUsed: readonly boolean[];
}

/** Returns a chunk for each combination of kind and loads, as the bundler would make them. */
function split(graph: ModuleGraph, kinds: ReadonlyMap<string, string>, loads: readonly ReadonlySet<string>[]): Chunk[] {
  const usesOf = (id: string): boolean[] => loads.map((load) => load.has(id));
  const alike = Map.groupBy(kinds.keys(), (id) => kinds.get(id) + usesOf(id).join());
  const chunks = [...alike.values()].map((modules): Chunk => {
    const first = modules[0]!;
    return { kind: kinds.get(first)!, modules, size: graph.sizeOf(modules), needs: new Set(), isUsed: usesOf(first) };
  });
  for (const chunk of chunks) {
    const imported = graph.loadedBy(chunk.modules);
    chunk.needs = new Set(chunks.filter((other) => other !== chunk && other.modules.some((id) => imported.has(id))));
  }
  return chunks;
}

/** For each load, how much more it would download if it needed the chunk. */
function missingOf(chunk: Chunk): number[] {
  const parts = [chunk, ...chunk.needs];
  return chunk.isUsed.map((_, load) => parts.reduce((sum, { size, isUsed }) => sum + (isUsed[load] ? 0 : size), 0));
}

/** Whether a third chunk lies between the two, so that merging them would make a circle. */
const areApart = (one: Chunk, other: Chunk): boolean =>
  one.needs.values().some(({ needs }) => needs.has(other)) || other.needs.values().some(({ needs }) => needs.has(one));

/** The pair whose merging uses the least of what the loads can spare, with what it costs each load. */
function cheapestPair(chunks: readonly Chunk[], spare: readonly number[]): [Chunk, Chunk, number[]] | undefined {
  const missing = chunks.map(missingOf);
  const costOf = (a: number, b: number, load: number): number =>
    missing[a]![load] === 0 ? missing[b]![load]! : missing[b]![load] === 0 ? missing[a]![load]! : 0;
  let cheapest: [Chunk, Chunk, number[]] | undefined;
  let least = Infinity;
  for (const [a, one] of chunks.entries())
    for (const [b, other] of chunks.slice(0, a).entries()) {
      let total = one.kind === other.kind ? 0 : Infinity;
      for (let load = 0; load < spare.length && total < least; load++) {
        const share = costOf(a, b, load) / spare[load]!;
        total += share > 1 ? Infinity : share;
      }
      if (total >= least || areApart(one, other)) continue;
      least = total;
      cheapest = [one, other, spare.map((_, load) => costOf(a, b, load))];
    }
  return cheapest;
}

function merge(chunks: readonly Chunk[], one: Chunk, other: Chunk): Chunk[] {
  const pair = new Set([one, other]);
  const merged: Chunk = {
    kind: one.kind,
    modules: [...one.modules, ...other.modules],
    size: one.size + other.size,
    needs: one.needs.union(other.needs).difference(pair),
    isUsed: one.isUsed.map((isUsed, load) => isUsed || other.isUsed[load]!),
  };
  const rest = chunks.filter((chunk) => !pair.has(chunk));
  for (const chunk of rest) {
    if (merged.needs.has(chunk)) chunk.isUsed = chunk.isUsed.map((isUsed, load) => isUsed || merged.isUsed[load]!);
    if (!chunk.needs.isDisjointFrom(pair)) chunk.needs = chunk.needs.difference(pair).union(merged.needs).add(merged);
  }
  return [...rest, merged];
}

/**
 * Returns the modules of each chunk. `kinds` has the modules to place, and only those of one kind are merged. `loads`
 * has the modules that each `import()` downloads. The chunks never import each other in a circle, so a module still
 * runs after its imports.
 */
export function mergedChunks(
  graph: ModuleGraph,
  kinds: ReadonlyMap<string, string>,
  loads: readonly ReadonlySet<string>[],
): (readonly string[])[] {
  let spare = loads.map((load) => SPARE_SIZE + SPARE_SHARE * graph.sizeOf(load));
  let chunks = split(graph, kinds, loads);
  for (let pair; (pair = cheapestPair(chunks, spare));) {
    const [one, other, costs] = pair;
    spare = spare.map((left, load) => left - costs[load]!);
    chunks = merge(chunks, one, other);
  }
  return chunks.map(({ modules }) => modules);
}
