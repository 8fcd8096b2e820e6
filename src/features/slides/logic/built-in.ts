import type { SlideCluster } from '../../../protocol/index.ts';

/** The seeds of the built-in decks' clusters, by their lessons' keys. */
export const SEEDS = { lecture: 'lecture-1', recap: 'recap-1' } as const;
export type BuiltInDeck = keyof typeof SEEDS;

/** Which built-in deck starts with this cluster. It's still that deck after the user has edited it. */
export const builtInDeckOf = ({ seed }: SlideCluster): BuiltInDeck | undefined =>
  (['lecture', 'recap'] as const).find((key) => SEEDS[key] === seed);
