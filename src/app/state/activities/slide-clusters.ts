import type { OwnBookmark, SlideCluster } from '../../../protocol/index.ts';
import { isPrefix } from '../time/branches.ts';

/** Gives each slide the cluster that it inherits from an earlier one, so that slides can be rearranged. */
export function withClusters(slides: readonly OwnBookmark[]): OwnBookmark[] {
  let cluster: SlideCluster | undefined;
  return slides.map((slide) => ((cluster = slide.cluster ?? cluster) ? { ...slide, cluster } : slide));
}

/** The reverse of `withClusters`: only the first of the consecutive slides of a cluster stores it. */
export const withSharedClusters = (slides: readonly OwnBookmark[]): OwnBookmark[] =>
  slides.map(({ cluster, ...slide }, index) =>
    cluster && cluster !== slides[index - 1]?.cluster ? { ...slide, cluster } : slide,
  );

/** Whether a branch has only commands that came with written slides, so that it isn't the user's own. */
export const isRunOfSlides = (commands: SlideCluster['commands'], slides: readonly OwnBookmark[]): boolean =>
  slides.some(({ cluster, text }) => text !== undefined && cluster && isPrefix(commands, cluster.commands));
