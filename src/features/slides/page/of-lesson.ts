import {
  picturedAt,
  type Action,
  actionOf,
  type CodeBlock,
  describeAction,
  fill,
  fillAll,
  goToNextStep,
  type Inline,
  isTask,
  perform,
  Playthrough,
  type Step,
  taskTimeoutUs,
  type TextBlock,
  viewOfStep,
  type Visit,
  waitUntil,
} from '../../lesson/logic/index.ts';
import { explanationFields } from '../logic/explanations.ts';
import { carryImages } from '../logic/images.ts';
import { blocksOf, markdownOf } from '../logic/markdown.ts';
import { placeholderSubject } from '../logic/placeholders.ts';
import { clusterOf, sharedFields, slidesInFile, tidySlide } from '../logic/read.ts';
import type { OutputRecord, OwnBookmark } from '../../../protocol/index.ts';
import { cutAt } from '../../../protocol/teaching/slide-audience.ts';
import { FilledText, type LoadedLesson, sceneOf, textIn } from '../../lesson/page/index.ts';
import { translate, withParticles, type Language } from '../../../app/i18n/index.ts';
import type { Store } from '../../../app/state/index.ts';
import { Recorder } from './recorder.ts';

/** What follows a slide starts this much later, so that the slide doesn't show its beginning. */
const GAP_US = 1_000;
/** A stage that follows a message needs this much time after it. */
const TAIL_US = 100_000;

export interface MakeOptions {
  readonly language: Language;
  readonly signal: AbortSignal;
  /** Stop after this many slides. */
  readonly count?: number;
  /** Reports the fraction that is done. */
  readonly onProgress?: (fraction: number) => void;
  /** Reports the first slides as they get ready, with the recording so far. The last slide only comes with the result. */
  readonly onSlides?: (slides: readonly OwnBookmark[]) => void;
  /** Reports the steps that were played, and the terminal's output. */
  readonly onVisits?: (visits: readonly Visit[], output: readonly OutputRecord[]) => void;
}

export interface MadeSlides {
  /** Each has its cluster. */
  readonly slides: readonly OwnBookmark[];
  /** The index of the step that couldn't be reached. The slides end before it. */
  readonly stuckAt?: number | undefined;
}

const keyOf = (action: Action): string => JSON.stringify(action).replaceAll('\\n"', '"');

const buttonsOf = ({ text }: LoadedLesson, at: number): Action[] =>
  text.steps[at]!.blocks.flatMap((block) => (block.kind === 'code' && actionOf(block)) || []);

/** Presses the buttons of the step that was reached, and solves it if it is a task. Resolves to whether it is done. */
async function finishStep(recorder: Recorder, playthrough: Playthrough, lesson: LoadedLesson): Promise<boolean> {
  const step = lesson.steps[playthrough.index]!;
  const solution = step.solution.map(keyOf);
  const buttons = buttonsOf(lesson, playthrough.index).filter((action) => !solution.includes(keyOf(action)));
  const isDone = (): boolean => !isTask(step) || playthrough.judge(recorder.view).holds;
  for (const action of fillAll([...buttons, ...step.solution], playthrough.values))
    await recorder.play(perform(recorder, action, isDone));
  return recorder.play(waitUntil(recorder, isDone, taskTimeoutUs(step)));
}

/** Goes to the next step, and resolves to whether it was reached. */
async function reachNext(recorder: Recorder, playthrough: Playthrough): Promise<boolean> {
  return (await recorder.play(goToNextStep(recorder, playthrough))).state === 'reached';
}

/** The output of the previous step's commands stays, because this step may refer to it. */
function panelOf(lesson: LoadedLesson, at: number): string | undefined {
  const [step, previous] = [lesson.steps[at]!, lesson.steps[at - 1]];
  const isTyped = (action: Action): boolean => typeof action === 'string';
  const hasOutput = previous && isTask(previous) && previous.solution.some(isTyped) && !step.message && !step.choices;
  return step.panel ?? (hasOutput ? 'terminal' : undefined);
}

/** The parts of a task's solution that aren't in its text, as code blocks. */
function solutionBlocks(lesson: LoadedLesson, at: number, { values }: Visit): CodeBlock[] {
  const buttons = buttonsOf(lesson, at).map(keyOf);
  const rest = lesson.steps[at]!.solution.filter((action) => !buttons.includes(keyOf(action)));
  return fillAll(rest, values).map((action) => {
    const isManifest = typeof action === 'object' && 'apply' in action;
    const button = typeof action === 'string' ? 'run' : isManifest ? 'apply' : undefined;
    const text = isManifest ? action.apply.trimEnd() : describeAction(action);
    return { kind: 'code', text, button, fails: false, line: 0 };
  });
}

function slideOf(lesson: LoadedLesson, at: number, visit: Visit, language: Language): OwnBookmark {
  const { us, message, values } = visit;
  const step = lesson.steps[at]!;
  const text = new FilledText(lesson, at, language, values);
  const line = (spans: Inline | undefined) => spans && markdownOf([{ kind: 'paragraph', text: text.inline(spans) }]);
  const filled = (block: TextBlock): TextBlock => {
    if (block.kind === 'image') return { ...block, alt: fill(block.alt, values) };
    return block.kind === 'code' ? { ...block, text: fill(block.text, values) } : (text.block(block) as TextBlock);
  };
  const { blocks, images } = carryImages(text.step.blocks.map(filled), textIn(lesson, language).images);
  const { notes = '' } = text.step;
  // Values are filled in after the Markdown was read, so they stay text.
  const ownNotes = notes.includes('{{') ? markdownOf(blocksOf(notes).map(filled)) : withParticles(notes);
  const solution = solutionBlocks(lesson, at, visit);
  const isShown = step.showSolution === true && solution.every(({ button }) => button);
  const hidden =
    isShown || solution.length === 0 ? [] : [`**${translate('slides', language)('solution')}**`, markdownOf(solution)];
  const shared = sharedFields(step);
  return tidySlide({
    ...shared,
    // The step's message is halfway to its receiver.
    atUs: message ? Math.round((message.sentUs + message.receivedUs) / 2) : us,
    message: message?.id,
    name: step.choices ? text.plain(text.step.title) : line(text.step.title)!,
    text: markdownOf([...blocks, ...(isShown ? solution : [])]),
    images,
    notes: [ownNotes, ...hidden].join('\n\n').trim(),
    show: fillAll(shared.show, values),
    view: viewOfStep(step),
    subject: fillAll(shared.subject, values),
    slider: step.slider && { ...fillAll(step.slider, values), label: text.step.slider ?? step.slider.label },
    panel: panelOf(lesson, at),
    choices: step.choices && text.step.choices.map((choice) => text.plain(choice.text)),
    ...explanationFields(
      text.step.choices.map(({ why }) => line(why)),
      shared.right,
    ),
  });
}

/** In a class, each student reads a slide in their own language. A slide has room for only one set of images. */
function slideFor(page: Store, ...[lesson, at, visit, own]: Parameters<typeof slideOf>): OwnBookmark {
  const slide = slideOf(lesson, at, visit, own);
  const language = own === 'en' ? 'ko' : 'en';
  if (!page.options.feed?.getState().class || !lesson.translation || slide.images) return slide;
  const { name, text, choices, why, whyNot } = slideOf(lesson, at, visit, language);
  return name === '' ? slide : { ...slide, translation: { language, name, text, choices, why, whyNot } };
}

/** Only the Cluster view draws a message. In another view, the slide shows the moment when it has been handled. */
function drawnVisit(step: Step, visit: Visit, { marks }: Store): Visit {
  const { message, ...rest } = visit;
  return message && viewOfStep(step) !== 'cluster' ? { ...rest, us: sceneOf(message, marks).untilUs } : visit;
}

/** Whether a step's moment or text depends on running the cluster. */
const isPlayed = ({ setup, wait, check, tests, message, values }: Step): boolean =>
  setup.length + wait.length + check.length + tests.length > 0 || message !== undefined || values !== undefined;

/** Makes slides of the steps from `from` up to `to`, which follow the slide `before` or start the lesson. */
async function play(
  page: Store,
  lesson: LoadedLesson,
  { from, to, before }: { from: number; to: number; before: OwnBookmark | undefined },
  { language, signal, count, onProgress, onSlides, onVisits }: MakeOptions,
): Promise<OwnBookmark[]> {
  const visit = { us: before?.atUs ?? 0, values: {} };
  if (before && !lesson.steps.slice(from, to).some(isPlayed))
    return Array.from({ length: to - from }, (_, index) => ({
      ...slideFor(page, lesson, from + index, visit, language),
      cluster: before.cluster,
    }));
  const playthrough = new Playthrough(
    lesson,
    Array.from({ length: from }, () => visit),
  );
  const recorder = new Recorder(page, signal);
  const slides: OwnBookmark[] = [];
  /** The slides of the steps that were reached, as far as their messages were received before `us`. */
  const slidesBefore = (us: number): OwnBookmark[] => {
    for (const one of playthrough.visits.slice(from + slides.length)) {
      if (one.message && one.message.receivedUs >= us) break;
      const at = from + slides.length;
      const pictured = { ...one, us: playthrough.visits[picturedAt(lesson, at)]!.us };
      slides.push(slideFor(page, lesson, at, drawnVisit(lesson.steps[at]!, pictured, recorder.store), language));
    }
    const { cluster } = recorder;
    return slides.map((slide) => ({ ...slide, cluster }));
  };
  try {
    await recorder.open(before ? cutAt(before.cluster!, before.atUs) : clusterOf(lesson.session));
    while (playthrough.index + 1 < to && (await reachNext(recorder, playthrough))) {
      onProgress?.(playthrough.visits.length / lesson.steps.length);
      await recorder.advance(GAP_US);
      const reached = playthrough.visits.length;
      if (from === 0 && reached < to) onSlides?.(slidesBefore(recorder.nowUs - TAIL_US));
      if (reached === count || !(await finishStep(recorder, playthrough, lesson))) break;
    }
    onVisits?.(playthrough.visits, recorder.store.transcript.getState().records);
    await recorder.advance(TAIL_US);
    await recorder.handOver();
    return slidesBefore(Infinity);
  } finally {
    recorder.close();
  }
}

function slideCount({ steps, text }: LoadedLesson): number {
  // The ending that a lesson gets after a last task shows its result. After a question, it would show nothing new.
  const hasEmptyEnding = text.steps.at(-1)!.title.length === 0 && steps.at(-2)?.choices !== undefined;
  return steps.length - (hasEmptyEnding ? 1 : 0);
}

/**
 * Makes a slide of each step. Steps of a saved deck name their moment. The others are played out of sight, with each
 * task solved. Rejects if the signal is aborted or the simulation can't run.
 */
export async function slidesOfLesson(page: Store, lesson: LoadedLesson, options: MakeOptions): Promise<MadeSlides> {
  const given = slidesInFile(lesson).slice(0, slideCount(lesson)).slice(0, options.count);
  const slides: OwnBookmark[] = [];
  while (slides.length < given.length) {
    const from = slides.length;
    const next = given.findIndex((slide, at) => slide && at >= from);
    const to = next === from ? from + 1 : next < 0 ? given.length : next;
    slides.push(
      ...(next === from ? [given[from]!] : await play(page, lesson, { from, to, before: slides.at(-1) }, options)),
    );
    if (slides.length < to) return { slides, stuckAt: slides.length };
  }
  const ending = (slide: OwnBookmark, at: number): OwnBookmark =>
    slide.name === '' && !given[at] ? { ...slide, name: translate('slides', options.language)('solution') } : slide;
  return { slides: slides.map(ending) };
}

/** Makes the first slide, and placeholders that `completeDeck` replaces. A saved deck has its moments, so it's whole. */
export async function startOfDeck(page: Store, lesson: LoadedLesson, options: MakeOptions): Promise<MadeSlides> {
  const steps = lesson.steps.slice(0, slideCount(lesson));
  if (steps.length === 1 || steps.some(({ slide }) => slide)) return slidesOfLesson(page, lesson, options);
  const made = await slidesOfLesson(page, lesson, { ...options, count: 1 });
  const [first] = made.slides;
  if (!first) return made;
  const { atUs } = first;
  // A link starts the clock. The stage only stays at the slide's moment if that is already in the past.
  const cluster = { ...cutAt(first.cluster!, atUs), playheadUs: atUs + GAP_US };
  const t = translate('slides', options.language);
  const placeholders = steps.map((step, index) => {
    // A prediction hides its answer only if a later slide reveals it.
    const { predict, reveal } = sharedFields(step);
    const subject = placeholderSubject({ lessonKey: lesson.key, index });
    return tidySlide({ atUs, name: t('pending.name'), text: t('pending.text'), subject, predict, reveal, cluster });
  });
  return { slides: placeholders.with(0, { ...first, cluster }) };
}
