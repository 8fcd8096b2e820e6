import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readArticles, reword } from './articles.ts';
import { readCourse } from './course.ts';

const root = join(import.meta.dirname, '../..');
const course = readCourse(join(root, 'lessons'));

test('every article belongs to a lesson that is no challenge', () => {
  const ids = course.filter(({ lesson }) => !lesson.isChallenge).map(({ lesson }) => lesson.id);
  expect(ids).toEqual(expect.arrayContaining(Object.keys(readArticles(join(root, 'articles')))));
});

test("every figure names its lesson's steps", () => {
  const unknown = course.flatMap(({ lesson, article }) =>
    Object.entries(article?.figures ?? {})
      .flatMap(([id, { after }]) => [id, after ?? id])
      .filter((id) => !lesson.steps.some((step) => step.id === id))
      .map((id) => `${lesson.id}: ${id}`),
  );
  expect(unknown).toEqual([]);
});

test('every reworded passage is in its lesson exactly once', () => {
  const stale = course.flatMap(({ file, article }) =>
    Object.entries(article?.reworded ?? {}).flatMap(([language, passages = {}]) => {
      const path = language === 'en' ? file : file.replace(/md$/, 'ko.md');
      const source = readFileSync(path, 'utf8');
      return Object.keys(passages)
        .filter((passage) => source.split(passage).length !== 2)
        .map((passage) => `${path}: ${passage}`);
    }),
  );
  expect(stale).toEqual([]);
});

test('a replacement is taken literally, and a passage that is gone is skipped', () => {
  expect(reword('Drag it.', { 'Drag it': 'Run `echo $&`', gone: 'x' })).toBe('Run `echo $&`.');
});
