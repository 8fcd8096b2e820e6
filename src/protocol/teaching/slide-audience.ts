import type { OwnBookmark, SlideCluster } from './slide-file.ts';

/** A slide's message has been received and handled this long after it was halfway. */
export const MESSAGE_US = 50_000;

/** How far the simulation has to run for a slide. The Pod creation view needs the stored pod to draw its request. */
export const endOf = ({ atUs, message, view }: OwnBookmark): number =>
  atUs + (message !== undefined || view === 'creation' ? MESSAGE_US : 0);

/** The cluster without what happened after that time. */
export const cutAt = (cluster: SlideCluster, us: number): SlideCluster => ({
  ...cluster,
  commands: cluster.commands.filter(({ atUs }) => atUs <= us),
  playheadUs: us,
});

/** A question as the audience may see it. `right` and the explanations are there only once the answer is revealed. */
export interface SlideQuestion {
  /** The index of the slide that asks it. */
  readonly at: number;
  readonly name: string;
  readonly choices: readonly string[];
  readonly right?: number | undefined;
  readonly why?: string | undefined;
  readonly whyNot?: readonly string[] | undefined;
}

/** The explanation of one choice, in Markdown. */
export const explanationOf = (
  { right, why, whyNot }: Pick<SlideQuestion, 'right' | 'why' | 'whyNot'>,
  choice: number,
): string | undefined => (choice === right ? why : whyNot?.[choice]) || undefined;

/** What the audience may see of a slide: no notes, no cluster and no answer that is still hidden. */
export interface AudienceSlide {
  readonly name: string;
  readonly text?: string | undefined;
  readonly images?: OwnBookmark['images'];
  /** The question that this slide asks. */
  readonly question?: SlideQuestion | undefined;
  /** The earlier prediction that this slide answers. */
  readonly revealed?: SlideQuestion | undefined;
}

/** Whether a later slide shows the answer to this slide's question. */
export const isPrediction = (slides: readonly OwnBookmark[], at: number): boolean =>
  slides[at]?.predict !== undefined && slides.slice(at + 1).some(({ reveal }) => reveal === slides[at]!.predict);

/** The slide at `at`. `open` says whether the presenter has revealed it, which never reveals a prediction's answer. */
export function audienceSlide(slides: readonly OwnBookmark[], at: number, open: boolean): AudienceSlide | undefined {
  const slide = slides[at];
  if (!slide) return undefined;
  const questionAt = (index: number, isAnswered: boolean): SlideQuestion | undefined => {
    const { name = '', choices, right, why, whyNot } = slides[index] ?? {};
    return choices && { at: index, name, choices, ...(isAnswered && { right, why, whyNot }) };
  };
  const asked = slides.slice(0, at).findLastIndex(({ predict }) => predict !== undefined && predict === slide.reveal);
  return {
    name: slide.name,
    text: slide.text,
    images: slide.images,
    question: questionAt(at, open && !isPrediction(slides, at)),
    revealed: questionAt(asked, true),
  };
}

/** Whether the audience is still waiting for an answer at this slide, which anything later could give away. */
export function isAnswerHidden(slides: readonly OwnBookmark[], at: number, open: boolean): boolean {
  const isAsked = ({ predict }: OwnBookmark): boolean =>
    predict !== undefined && slides.slice(at + 1).some(({ reveal }) => reveal === predict);
  return at >= 0 && (!open || slides.slice(0, at + 1).some(isAsked));
}
