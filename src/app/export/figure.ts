// A figure is a clean picture of what the stage shows: no tabs or controls, and no empty space around it.
import { currentLanguage } from '../i18n/index.ts';
import { doneSteps } from '../kit/steps/steps.ts';
import { store } from '../state/index.ts';
import { keyOfStage, pngOf, stageElement } from './picture.ts';
import { settleStage } from './settle.ts';
import { escapeXml, tag } from './svg/markup.ts';
import { svgOf } from './svg/svg-of.ts';
import { themed } from './svg/themed.ts';
import { withTypefaces } from './svg/typefaces.ts';

/** The result of `kubeglass.figure()`. See docs/SCRIPTING.md. */
export interface Figure {
  readonly svg: string;
  readonly caption: string;
  /** What each number in the picture stands for, such as "1. node-2 loses power". */
  readonly steps: readonly string[];
  /** The picture in words, with a line for each thing in it. */
  readonly text: readonly string[];
  /** False if the view left something out for lack of room. */
  readonly isWhole: boolean;
}

const SETTLE_TIMEOUT_MS = 60_000;
/** In CSS pixels. A web page adds its own padding, and a phone has no width to spare. */
const [INLINE_MARGIN, FILE_MARGIN] = [4, 16];

/** An application's diagram also comes without the users' strip. */
export const subjectElement = (): HTMLElement =>
  stageElement().querySelector<HTMLElement>('.diagram') ??
  stageElement().querySelector<HTMLElement>('.stage__view figure') ??
  stageElement();

/** The name of the view, and the step whose moment is shown, or else the guide's headline. */
export function captionOfStage(): string {
  const view = stageElement().querySelector('.stage__view figure')?.ariaLabel;
  const [{ moment }, voice] = [store().stepView, { language: currentLanguage(), hidesNames: store().isInClass }];
  const step = moment && doneSteps(moment.action, voice)[moment.number - 1]!.text.replace(/[*`]/g, '');
  const headline = step ?? document.querySelector('.column__guide .guide__title')?.textContent;
  return [view, headline].filter(Boolean).join(': ');
}

const THINGS = '[role=group][aria-label], .pod[aria-label], .way';

/** These show their state as shapes, so their description stands in for it. */
const DESCRIBED = '.pod, .workload, .workload [role=group]';

/** The words that are drawn on a thing itself, and not on the things inside it. Its steps are listed separately. */
function wordsOn(thing: Element): string {
  if (thing.matches(DESCRIBED)) return thing.getAttribute('aria-description') ?? '';
  const isOwn = (part: Element): boolean => part.closest(`${THINGS}, .step-number`) === thing && part.checkVisibility();
  const nodes = [thing, ...thing.querySelectorAll('*')].filter(isOwn).flatMap((part) => [...part.childNodes]);
  const words = nodes.flatMap((node) => (node instanceof Text ? node.data.trim() : []));
  return words.filter((word) => word !== '' && word !== thing.ariaLabel).join(' ');
}

/** A drawn view describes itself in sentences. For the others, there is a line for each thing. */
function textEquivalent(): string[] {
  const sentences = [...subjectElement().querySelectorAll('.picture-text li')].map(({ textContent }) => textContent);
  if (sentences.length > 0) return sentences;
  return [...subjectElement().querySelectorAll(THINGS)]
    .filter((thing) => thing.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
    .map((thing) => [thing.ariaLabel, wordsOn(thing)].filter(Boolean).join(': '));
}

/** Whether the stage is too small for all that its view has to show. */
export function isCutOff(): boolean {
  const drawn = stageElement().querySelector('.drawn-view__scroll');
  if (drawn) return drawn.scrollHeight > drawn.clientHeight || drawn.querySelector('.fitted__more') !== null;
  const stage = stageElement();
  // The graph has a toolbar while it scrolls.
  return stage.matches('.ways') ? stage.scrollHeight > stage.clientHeight : !!stage.querySelector('.stage__toolbar');
}

/** The stage as a figure for a web page, once it has caught up with the view and the time. Rejects in text mode. */
export async function figureOfStage(): Promise<Figure> {
  if (document.querySelector('.stage-text')) throw new Error('figure: the stage is shown as text');
  await settleStage(AbortSignal.timeout(SETTLE_TIMEOUT_MS));
  const svg = themed(() => svgOf(subjectElement(), { margin: INLINE_MARGIN }));
  return { svg, caption: captionOfStage(), steps: keyOfStage(), text: textEquivalent(), isWhole: !isCutOff() };
}

/**
 * The stage as a figure in a file, with its caption and steps under it. An SVG file has fixed colors and carries its
 * fonts, because slide and drawing programs don't support CSS variables.
 */
export async function figureFile(format: 'png' | 'svg'): Promise<Blob> {
  const caption = captionOfStage();
  const subject = [subjectElement(), { margin: FILE_MARGIN, key: [caption, ...keyOfStage()] }] as const;
  if (format === 'png') return pngOf(...subject);
  const words = tag('title', {}, escapeXml(caption)) + tag('desc', {}, textEquivalent().map(escapeXml).join('\n'));
  const svg = await withTypefaces(svgOf(...subject));
  return new Blob([svg.replace('<defs>', () => `${words}<defs>`)], { type: 'image/svg+xml' });
}
