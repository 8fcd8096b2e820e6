import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { repository } from './sources.ts';

const folder = join(repository, '.github/workflows');
const read = (file: string): string => readFileSync(join(folder, file), 'utf8');

/** The first major version of each action that runs on Node.js 24. GitHub has retired the Node.js 20 runtime. */
const FIRST_ON_NODE_24: Readonly<Record<string, number>> = {
  'actions/cache': 5,
  'actions/checkout': 5,
  'actions/configure-pages': 6,
  'actions/deploy-pages': 5,
  'actions/download-artifact': 7,
  'actions/setup-node': 5,
  'actions/upload-artifact': 6,
  'actions/upload-pages-artifact': 5,
  'azure/setup-helm': 5,
  'azure/setup-kubectl': 5,
};

test('every action runs on Node.js 24', () => {
  const uses = readdirSync(folder).flatMap((file) => [...read(file).matchAll(/uses: (\S+)@v?(\w+)/g)]);
  const outdated = uses.filter(([, action, major]) => !(Number(major) >= (FIRST_ON_NODE_24[action!] ?? Infinity)));
  expect(uses).not.toEqual([]);
  expect(outdated.map(([line]) => line)).toEqual([]);
});

test('pull requests and the page need the whole gate, not only `npm test`', () => {
  expect(read('test.yml')).toMatch(/^ {2}pull_request:.*^ +run: \.ci\/run$/ms);
  expect(read('pages.yml')).toContain('uses: ./.github/workflows/test.yml');
  const commands = readFileSync(join(repository, '.ci/run'), 'utf8').match(/^npm (run )?\S+/gm);
  expect(commands).toEqual(['npm test', 'npm run test:all']);
});

test('a fork skips the tests, and the jobs after them still run', () => {
  const { jobs } = load(read('pages.yml')) as { jobs: Record<string, { if?: string }> };
  expect(jobs['test']!.if).toContain('!github.event.repository.fork');
  expect(jobs['build']!.if).toMatch(/!cancelled\(\).*needs\.test\.result == 'skipped'/);
  expect(jobs['deploy']!.if).toMatch(/!cancelled\(\) && needs\.build\.result == 'success'/);
});

test('a release leaves the page to main, and asks for provenance only in a public repository', () => {
  expect(read('release.yml')).not.toContain('pages');
  expect(read('release.yml')).toMatch(/--provenance=\$IS_PUBLIC.*IS_PUBLIC: \S+ !github\.event\.repository\.private/s);
});
