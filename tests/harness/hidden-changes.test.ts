import { expect, test } from 'vitest';
import { hiddenTests } from './hidden-changes.ts';

const scheduler = 'src/simulation/components/kube-scheduler';
const transcripts = 'tests/transcripts/basics/basics.quick.test.ts';
const lessons = 'src/features/lesson/tests/solutions.test.ts';

test.each([
  [`${scheduler}/plugins/registry.ts`, transcripts],
  [`${scheduler}/plugins/registry.ts`, 'tests/determinism/determinism.quick.test.ts'],
  ['src/protocol/index.ts', transcripts],
  ['tests/transcripts/basics/partition.txt', transcripts],
  ['src/features/lesson/feature.ts', 'src/features/lesson/tests/course.test.ts'],
  ['lessons/lecture.md', lessons],
  ['answers/scenarios/removed.md', lessons],
  ['README.md', 'tests/architecture/docs.test.ts'],
  ['README.md', 'tests/tools/lint.quick.test.ts'],
  ['README.md', 'tests/tools/typecheck.quick.test.ts'],
])('a change to %s reaches %s', (file, reached) => {
  expect(hiddenTests([file])).toContain(reached);
});

test.each(['README.md', 'src/app/ui/tokens.css', `${scheduler}/new.test.ts`])(
  'a change to %s plays no transcript and no lesson',
  (file) => {
    expect(hiddenTests([file]).filter((path) => [transcripts, lessons].includes(path))).toEqual([]);
  },
);

test('no change reaches no test', () => {
  expect(hiddenTests([])).toEqual([]);
});
