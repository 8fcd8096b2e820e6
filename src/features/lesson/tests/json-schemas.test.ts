import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { fromJSONSchema } from 'zod';
import { lessonSchemas } from '../../../../scripts/lesson-schemas.ts';
import { splitFile } from '../logic/format/file.ts';
import { sectionsOf } from '../logic/format/markdown.ts';

const schemas = lessonSchemas();
const accepts = (name: keyof typeof schemas, data: unknown): boolean =>
  fromJSONSchema(schemas[name]).safeParse(data).success;

test.each(Object.entries(schemas))('public/schemas/%s is current (update it with -u)', async (name, schema) => {
  await expect(`${JSON.stringify(schema, null, 2)}\n`).toMatchFileSnapshot(`../../../../public/schemas/${name}`);
});

test('the schemas accept the example', () => {
  const { data, body } = splitFile(readFileSync(new URL('example.md', import.meta.url), 'utf8'), [])!;
  expect(accepts('lesson-front-matter.json', data)).toBe(true);
  const steps = sectionsOf(body, 1, []).map(({ step }) => accepts('lesson-step.json', load(step!.text)));
  expect(steps).toEqual([true, true, true]);
});

test('the schemas refuse missing and unknown fields, and numbers that are out of range', () => {
  const front = { kubeglass: 1, id: 'a', title: 'A' };
  expect(accepts('lesson-front-matter.json', front)).toBe(true);
  expect(accepts('lesson-front-matter.json', { kubeglass: 1, id: 'a' })).toBe(false);
  expect(accepts('lesson-front-matter.json', { ...front, minutes: 0 })).toBe(false);
  expect(accepts('lesson-step.json', { check: [{ not: { get: 'pods' } }] })).toBe(true);
  expect(accepts('lesson-step.json', { check: [{ not: { gett: 'pods' } }] })).toBe(false);
});
