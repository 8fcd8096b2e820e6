import type { SchedulingDecision } from '../../../protocol/index.ts';

/** What the scheduler made of one node: it was filtered out by a plugin, or it fits. */
export type SchedulerVerdict =
  | { readonly fits: false; readonly plugin: string; readonly reasons: readonly string[] }
  | {
      readonly fits: true;
      /** Each plugin's weighted score. Empty if this was the only node that fit, because it isn't scored then. */
      readonly parts: readonly (readonly [plugin: string, score: number])[];
      readonly chosen: boolean;
      /** The plugin that put the chosen node furthest ahead of the next best one. Undefined after a tie. */
      readonly decisive: string | undefined;
    };

type Scored = Pick<SchedulingDecision, 'nodes' | 'verdicts' | 'scores' | 'totals' | 'chosen'>;

/** The verdict for each node of a scheduling attempt, by name. */
export function verdictsOf(decision: Scored): Map<string, SchedulerVerdict> {
  const { nodes, verdicts, scores, totals } = decision;
  return new Map(
    nodes.map((node, index): [string, SchedulerVerdict] => {
      const refusal = verdicts[index];
      if (refusal) return [node, { fits: false, ...refusal }];
      const scored = typeof totals[index] === 'number' ? scores : [];
      const parts = scored.map(({ plugin, weighted }) => [plugin, weighted[index] ?? 0] as const);
      const chosen = node === decision.chosen;
      return [node, { fits: true, parts, chosen, decisive: chosen ? decisivePlugin(decision, index) : undefined }];
    }),
  );
}

function decisivePlugin({ scores, totals }: Scored, winner: number): string | undefined {
  const others = totals.map((total, index) => (index === winner ? -1 : (total ?? -1)));
  const second = others.indexOf(Math.max(...others));
  if (others[second] === totals[winner]) return undefined;
  const lead = ({ weighted }: Scored['scores'][number]): number => (weighted[winner] ?? 0) - (weighted[second] ?? 0);
  return scores.toSorted((a, b) => lead(b) - lead(a))[0]?.plugin;
}
