import { CORE_SCHEMA, dump } from 'js-yaml';
import type { OwnBookmark, SlideCluster } from '../../../protocol/index.ts';
import { explanationOf } from '../../../protocol/teaching/slide-audience.ts';
import {
  joinImages,
  type LessonLanguage,
  type LessonProblem,
  sectionsOf,
  stepBlock,
} from '../../lesson/logic/index.ts';
import { blocksOf, fenceFor, markdownOf } from './markdown.ts';

const yamlOf = (fields: object, flowLevel: number): string =>
  dump(JSON.parse(JSON.stringify(fields)), { schema: CORE_SCHEMA, lineWidth: -1, seqNoIndent: true, flowLevel });

const scenarioOf = (cluster: SlideCluster | undefined) => cluster && { version: 1, ...cluster };

/** Whether the text reads back as the body of one step. An unclosed code block or a `##` heading doesn't. */
function fitsInStep(text: string): boolean {
  const problems: LessonProblem[] = [];
  const sections = sectionsOf(`## slide\n\n${text}\n\n\`\`\`yaml step\n\`\`\``, 1, problems);
  return problems.length === 0 && sections.length === 1 && sections[0]!.step !== undefined;
}

const fitsInHeading = (name: string): boolean => /^\S(.*\S)?$/.test(name) && !/#$|\]\(|<\w+:/.test(name);

function stepOf(slide: OwnBookmark, isFirst: boolean): string {
  const {
    name,
    text = '',
    show,
    view,
    subject,
    notes,
    choices,
    right,
    why,
    whyNot,
    predict,
    reveal,
    panel,
    slider,
    cluster,
    handout,
    images: _,
    translation: _translation,
    ...moment
  } = slide;
  const body = text.trim();
  const isStepPanel = stepBlock.shape.panel.safeParse(panel).success;
  const fields = {
    id: predict,
    show,
    view,
    subject,
    panel: isStepPanel ? panel : undefined,
    choices: choices?.map((choice, at) => ({
      text: choice,
      correct: at === right || undefined,
      why: explanationOf({ right, why, whyNot }, at),
    })),
    predict: predict === undefined ? undefined : true,
    reveal,
    slider,
    handout,
    notes,
    slide: {
      ...moment,
      panel: isStepPanel ? undefined : panel,
      title: fitsInHeading(name) ? undefined : name,
      text: fitsInStep(body) ? undefined : body,
      scenario: isFirst ? undefined : scenarioOf(cluster),
    },
  };
  const yaml = yamlOf(fields, 4);
  const fence = fenceFor(yaml);
  const heading = `## ${fields.slide.title === undefined ? name : '…'}`;
  const parts = [heading, fields.slide.text === undefined ? body : '', `${fence}yaml step\n${yaml}${fence}`];
  return parts.filter((part) => part !== '').join('\n\n');
}

/** Adds a slide's images to the file's. If one of its names stands for another image there, they are all renamed. */
function addImages(slide: OwnBookmark, index: number, all: Map<string, string>): OwnBookmark {
  const own = Object.entries(slide.images ?? {});
  const prefix = own.some(([name, url]) => (all.get(name) ?? url) !== url) ? `slide-${index + 1}-` : '';
  for (const [name, url] of own) all.set(prefix + name, url);
  if (prefix === '') return slide;
  const blocks = blocksOf(slide.text ?? '').map((block) =>
    block.kind === 'image' && all.has(prefix + block.name) ? { ...block, name: prefix + block.name } : block,
  );
  return { ...slide, text: markdownOf(blocks) };
}

/**
 * Writes a deck as a lesson file, which `slidesInFile` reads back. `slides` are as a session stores them, and there is at
 * least one. `open` is the cluster of the first slide, unless that has its own.
 */
export function deckFile(slides: readonly OwnBookmark[], open: SlideCluster, language: LessonLanguage): string {
  const { name, cluster = open } = slides[0]!;
  const title = name.replace(/[`*]/g, '').trim() || 'Slides';
  const words = title.toLowerCase().match(/[a-z0-9]+/g) ?? ['slides'];
  const id = words.slice(0, 5).join('-').slice(0, 63);
  const front = yamlOf({ kubeglass: 1, id, title, language, scenario: scenarioOf(cluster) }, 3);
  const images = new Map<string, string>();
  const steps = slides.map((slide, index) => stepOf(addImages(slide, index, images), index === 0));
  return joinImages(`---\n${front}---\n\n${steps.join('\n\n')}\n`, Object.fromEntries(images));
}
