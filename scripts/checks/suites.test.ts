import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import config from '../../vitest.config.ts';
import { samples } from './samples.ts';
import { chooseStages } from './suites.ts';

const namesOf = (suite: string, only?: string[]): string[] => chooseStages(suite, only).map(({ name }) => name);
const gate = [...namesOf('test'), ...namesOf('rest')];

test("the gate runs each Vitest project once, except the full suite's", () => {
  const projects = (config.test!.projects as { test: { name: string } }[]).map(({ test }) => test.name);
  expect(projects.filter((name) => !gate.includes(name))).toEqual(['play', 'slow', 'slow-component', 'long']);
  expect(gate).toEqual([...new Set(gate)]);
});

test('the full suite has every stage of the gate', () => {
  expect(namesOf('full')).toEqual(expect.arrayContaining(gate));
});

test('every sample exists, because Vitest would ignore a missing one', () => {
  expect(samples.filter((file) => !existsSync(file))).toEqual([]);
});

test('`npm test -- --only` takes any stage of the gate, and lists them after a typo', () => {
  expect(namesOf('test', ['lint', 'exports'])).toEqual(['lint', 'exports']);
  expect(() => namesOf('test', ['lnt'])).toThrow(/Unknown stage "lnt".*lint.*exports/);
});
