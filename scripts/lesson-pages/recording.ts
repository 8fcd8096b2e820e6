import type { Figure } from '../../src/app/export/figure.ts';
import type { PlayedLesson } from '../../src/app/feature-api/feature.ts';
import type { Article } from './articles.ts';

export interface Still extends Figure {
  /** The height that the stage needed, in CSS pixels. The live figure gets as much. */
  readonly stageHeight: number;
}

/** A figure as a laptop and a phone draw it. Shrinking the first would make its text too small to read. */
export type Stills = Readonly<Record<'wide' | 'narrow', Still>>;

/** What `npm run build:site` got from playing a lesson in a browser. */
export interface Recording {
  readonly steps: PlayedLesson['steps'];
  /** By `stillsName`. */
  readonly stills: Readonly<Partial<Record<string, Stills>>>;
}

/** The PNG files for link previews, by the path of their page. */
export type Previews = ReadonlyMap<string, Uint8Array>;

export const stillsName = (step: string, language: string): string => `${step}.${language}`;

/** The still of an article's first figure, which stands for it in the index and in link previews. */
export function coverOf(
  article: Article | undefined,
  recording: Recording | undefined,
  language: string,
): Still | undefined {
  const [step = ''] = Object.keys(article?.figures ?? {});
  return recording?.stills[stillsName(step, language)]?.wide;
}
