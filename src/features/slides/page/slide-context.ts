import type { OwnBookmark } from '../../../protocol/index.ts';
import type { HighlightState } from '../../../app/state/navigation/highlight.ts';
import { withClusters } from '../../../app/state/activities/slide-clusters.ts';
import { hasSameStart } from './deck-clusters.ts';

/** The moment that the deck showed before this slide's. Undefined if the slide goes back in time or to another cluster. */
export function previousMomentUs(slides: readonly OwnBookmark[], at: number): number | undefined {
  const all = withClusters(slides);
  const slide = all[at];
  const before = all.slice(0, at).findLast(({ atUs }) => atUs !== slide?.atUs);
  if (!slide || !before || slide.story || before.atUs > slide.atUs) return undefined;
  const isSameRun = before.cluster && slide.cluster ? hasSameStart(before.cluster, slide.cluster) : !slide.cluster;
  return isSameRun ? before.atUs : undefined;
}

export type SlideContext = Pick<
  HighlightState,
  'shown' | 'offered' | 'explainsFromUs' | 'previousSlideUs' | 'awaitsAnswer'
>;

export const NO_SLIDE: SlideContext = {
  shown: [],
  offered: undefined,
  explainsFromUs: undefined,
  previousSlideUs: undefined,
  awaitsAnswer: false,
};

/** What the stage needs to know about a slide. It depends only on the deck, not on how the slide was reached. */
export function contextOf(slides: readonly OwnBookmark[], at: number): SlideContext {
  const seen = slides.slice(0, at + 1);
  return {
    shown: slides[at]?.show ?? NO_SLIDE.shown,
    previousSlideUs: previousMomentUs(slides, at),
    awaitsAnswer: seen.some(({ predict }) => predict !== undefined && !seen.some(({ reveal }) => reveal === predict)),
  };
}
