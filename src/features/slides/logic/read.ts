import { MAX_CHOICES, MAX_NAME, MAX_NOTES, parseScenario } from '../../../protocol/index.ts';
import type { OwnBookmark, SessionFile, SlideCluster } from '../../../protocol/index.ts';
import type { Images, Lesson, Step, StepText } from '../../lesson/logic/index.ts';
import { explanationFields } from './explanations.ts';
import { carryImages } from './images.ts';
import { blocksOf } from './markdown.ts';

export const clusterOf = ({ seed, naming, revision, topology, commands, playheadUs }: SessionFile): SlideCluster => ({
  seed,
  naming,
  revision,
  topology,
  commands,
  playheadUs,
});

/** Leaves out empty fields, and shortens texts to what a session file allows. */
export function tidySlide(slide: OwnBookmark): OwnBookmark {
  const { name, text, notes, why, whyNot, choices, right, show } = slide;
  const long = (value: string | undefined) => value?.slice(0, MAX_NOTES) || undefined;
  const fields = Object.entries({
    ...slide,
    name: name.slice(0, MAX_NAME),
    text: long(text),
    notes: long(notes),
    why: long(why),
    whyNot: whyNot?.some(Boolean) ? whyNot.slice(0, MAX_CHOICES).map((one) => long(one) ?? '') : undefined,
    show: show?.length ? show : undefined,
    choices: choices?.slice(0, MAX_CHOICES).map((choice) => choice.slice(0, MAX_NAME)),
    right: right !== undefined && right >= 0 && right < MAX_CHOICES ? right : undefined,
  });
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as unknown as OwnBookmark;
}

/** The fields that a step and a slide have in common, as they are written. */
export function sharedFields({
  id,
  show,
  view,
  subject,
  panel,
  choices,
  predict,
  reveal,
  slider,
  handout,
  slide,
}: Step) {
  const right = choices?.findIndex(({ correct }) => correct);
  return {
    show,
    view,
    subject,
    panel,
    slider,
    choices: choices?.map(({ text }) => String(text)),
    right,
    ...explanationFields(choices?.map(({ why }) => why) ?? [], right),
    // Nothing waits for the answer to a poll, which has none.
    predict: predict && (slide || right !== -1) ? id : undefined,
    reveal,
    handout,
  };
}

function slideOf(step: Step, { source, notes }: StepText, all: Images): OwnBookmark {
  const { title = source.title, text = source.body, scenario: _, ...moment } = step.slide!;
  const { images } = carryImages(blocksOf(text), all);
  return tidySlide({ ...sharedFields(step), ...moment, name: title, text, images, notes });
}

/** The slide of each step that has a `slide` field, with its cluster. Other steps have to be played to get a moment. */
export function slidesInFile({ session, steps, text }: Lesson): (OwnBookmark | undefined)[] {
  let cluster = clusterOf(session);
  return steps.map((step, at) => {
    const own = step.slide?.scenario && parseScenario(step.slide.scenario);
    if (own?.ok) cluster = clusterOf(own.value);
    return step.slide && { ...slideOf(step, text.steps[at]!, text.images), cluster };
  });
}
