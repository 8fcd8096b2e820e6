// What a lesson's page has besides the lesson's own text. docs/COURSE.md describes the files.
import { load } from 'js-yaml';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';

const translated = z.strictObject({ en: z.string(), ko: z.string() });
const replacements = z.record(z.string(), z.string()).optional();

/** The caption as Markdown, and where and how the figure is drawn. */
const figure = translated.extend({
  /** The step whose text the figure follows, if that isn't its own. */
  after: z.string().optional(),
  /** The stage's height on a laptop in CSS pixels, for a view that would stretch a small subject. */
  height: z.int().min(240).max(820).optional(),
});

const article = z.strictObject({
  /** The opening paragraph, as Markdown. */
  lead: translated,
  /** By the ID of the step whose start is pictured. The first also stands for the lesson in the index and previews. */
  figures: z.record(z.string(), figure).refine((all) => Object.keys(all).length <= 4, 'must be at most four'),
  /** Passages of the lesson's file that only make sense while playing, each with what the article says instead. */
  reworded: z.strictObject({ en: replacements, ko: replacements }).optional(),
});

export type Article = z.infer<typeof article>;

/** Reads `FOLDER/*.yaml`, if there is such a folder. The keys are lesson IDs. Throws with the file and field of a mistake. */
export function readArticles(folder: string): Readonly<Partial<Record<string, Article>>> {
  const files = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.yaml')) : [];
  const entries = files.flatMap((name) => {
    const filename = join(folder, name);
    const { data, error } = z.record(z.string(), article).safeParse(load(readFileSync(filename, 'utf8'), { filename }));
    if (error) throw new Error(`${filename}: ${z.prettifyError(error)}`);
    return Object.entries(data);
  });
  return Object.fromEntries(entries);
}

/** Skips a passage that the lesson no longer has, so that editing a lesson can't break the build. A test reports it. */
export const reword = (source: string, passages: Readonly<Record<string, string>> = {}): string =>
  Object.entries(passages).reduce((text, [from, to]) => text.replace(from, () => to), source);
