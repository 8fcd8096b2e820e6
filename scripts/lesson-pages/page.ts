import type { LessonLanguage } from '../../src/features/lesson/logic/lesson.ts';

/** A page of the site, before it gets its head and its navigation. */
export interface Page {
  /** Undefined for the index of the course. */
  readonly id: string | undefined;
  readonly language: LessonLanguage;
  /** All languages that the page exists in, with the original first. */
  readonly languages: readonly LessonLanguage[];
  readonly title: string;
  readonly description: string;
  /** A PNG file for link previews. A page without one gets the site's. */
  readonly preview?: Uint8Array | undefined;
  /** An SVG file for the index. */
  readonly cover?: string | undefined;
  /** HTML. */
  readonly body: string;
}
