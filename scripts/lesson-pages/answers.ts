// Reads the short answers in answers/TOPIC.md and their translations. docs/COURSE.md describes the files.
import { load } from 'js-yaml';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as z from 'zod';
import type { Topic } from '../../src/features/lesson/logic/answer.ts';
import { sectionsOf } from '../../src/features/lesson/logic/format/markdown.ts';
import { plainText } from '../../src/features/lesson/logic/lesson.ts';

const translated = z.strictObject({ id: z.string().regex(/^[a-z0-9-]+$/), asks: z.array(z.string()) });
const original = translated.extend({
  /** `LESSON/STEP`, or the ID of a scenario. */
  show: z.string().optional(),
  docs: z.url({ hostname: /^kubernetes\.io$/ }),
});

function readSections<Fields>(file: string, schema: z.ZodType<Fields>) {
  return sectionsOf(readFileSync(file, 'utf8'), 1, []).map(({ title, line, blocks, source }) => {
    const fields = blocks.at(-1);
    if (blocks.length !== 2 || fields?.kind !== 'code')
      throw new Error(`${file}:${line}: an answer has one paragraph, and then a YAML block`);
    const { data, error } = schema.safeParse(load(fields.text, { filename: file }));
    if (error) throw new Error(`${file}:${fields.line}: ${z.prettifyError(error)}`);
    return { ...data, question: plainText(title), text: source.body.split('\n\n')[0]!.replaceAll('\n', ' ') };
  });
}

/** Reads an English file and the Korean one beside it. Throws with the file and line of a mistake. */
export function readTopic(file: string): Topic {
  const koreanFile = file.replace(/\.md$/, '.ko.md');
  const [english, korean] = [readSections(file, original), readSections(koreanFile, translated)];
  const answers = english.map(({ show, ...fields }) => {
    const [lesson, step] = show?.split('/') ?? [];
    const en = { ...fields, show: lesson === undefined ? undefined : { lesson, step } };
    const ko = korean.find(({ id }) => id === en.id);
    if (!ko) throw new Error(`${koreanFile}: the answer "${en.id}" is missing`);
    return { en, ko: { ...en, ...ko } };
  });
  return { chapter: basename(file, '.md').replace(/^\d+-/, '') as Topic['chapter'], answers };
}

/** Reads `FOLDER/N-CHAPTER.md` in order, if there is such a folder. */
export function readTopics(folder: string): readonly Topic[] {
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => /^\d+-[a-z]+\.md$/.test(name)) : [];
  return names.sort().map((name) => readTopic(join(folder, name)));
}
