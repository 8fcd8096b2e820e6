import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isTest, read, repository, sourceFiles } from './sources.ts';

/** The names of the members of the block that starts with `opening`, which Prettier indents by one level. */
function membersOf(opening: string, text: string): string[] {
  const [, indent, body = ''] = new RegExp(`^( *)${opening}.*\\{\\n([^]*?)^\\1\\}`, 'm').exec(text) ?? [];
  return Array.from(body.matchAll(new RegExp(`^${indent}  (?:readonly )?'?([\\w-]+)`, 'gm')), ([, name]) => name);
}

// The kinds exist only as a type, to which each feature adds its own.
test('every kind of activity has a case in activities.slow.test.ts', () => {
  const declared = sourceFiles()
    .filter((file) => !isTest(file))
    .flatMap((file) => membersOf('(?:export )?interface ActivityKinds\\b', read(file)));
  const tests = readFileSync(join(repository, 'tests/integration/activities.slow.test.ts'), 'utf8');
  expect(['sandbox', ...membersOf('const starts\\b', tests)].toSorted()).toEqual(declared.toSorted());
});
