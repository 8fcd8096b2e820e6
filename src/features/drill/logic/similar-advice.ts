import { groupBy, worstFirst } from './collections.ts';
import type { Advice } from './types.ts';

/** Changes of the same shape differ only in their values. New nodes have no command that could show those. */
const shapeOf = ({ fix: { kind, before, after } }: Advice): string =>
  kind === 'nodes' ? after : (before + after).replace(/(?<=^ *[\w./-]+): .*/gm, '').replace(/^ {8,}\S+\n/gm, '');

/**
 * Groups the changes that have the same shape and result, so that one diff stands for each group. Those that solve
 * their problem are first.
 */
export function foldAdvice(advice: readonly Advice[]): Advice[][] {
  const groups = groupBy(advice, (one) => JSON.stringify([one.fix.kind, shapeOf(one), one.remaining, one.deletesData]));
  return worstFirst([...groups.values()], ([first]) => [-first!.remaining.length]);
}
