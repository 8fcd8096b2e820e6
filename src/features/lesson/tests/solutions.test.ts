import { expect, inject, test } from 'vitest';
import { courseFiles, playFiles } from './play-files.ts';

const changed = inject('changed');

/** A translation is checked against its original, so that brings it along. */
const isChanged = (file: string): boolean =>
  [file, file.replace(/\.ko\.md$/, '.md')].some((one) => changed!.includes(one));

test('the lessons, their translations and the scenarios are found', () => {
  for (const kind of [/^lessons\/\d.*(?<!\.ko)\.md$/, /^lessons\/exam-.*\.ko\.md$/, /^answers\/scenarios\//])
    expect(courseFiles).toContainEqual(expect.stringMatching(kind));
});

// `npm run check` plays only the changed lessons, but whole.
if (changed) playFiles(courseFiles.filter(isChanged));
else playFiles(courseFiles, '--solutions-only');
