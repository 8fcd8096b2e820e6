// A feature can be removed by deleting its folder and its entry in the registry. See docs/MODULES.md, "Features".
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { dependenciesOf, featureOf, featureRules } from './feature-rules.ts';
import { importsOf, isTest, read, repository, sourceFiles } from './sources.ts';

const names = [...featureRules.keys()];

/** The feature that plays lessons/. The tools that publish and test the course use it, and so may any test. */
const COURSE = 'lesson';
const COURSE_TOOLS = /^(scripts\/lesson-|tests\/harness\/hidden-changes|tests\/harness\/lessons\.ts|package\.json)/;
/** These tests may use several features together. */
const COMBINED_TESTS = /^tests\/(browser|integration|page|released)\/.*\.test\.tsx?$/;

const filesIn = (folder: string): string[] =>
  readdirSync(join(repository, folder), { recursive: folder !== '', withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.(tsx?|mjs|css|html|json|yml)$|^run$/.test(entry.name))
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(repository.length + 1)
        .replaceAll('\\', '/'),
    );

const mayUse = (file: string, feature: string): boolean => {
  const owner = featureOf(file);
  if (isTest(file) && feature === COURSE) return true;
  return owner !== undefined && (owner === feature || dependenciesOf(owner).includes(feature));
};

test('the registry lists every feature, after those that it depends on', () => {
  const listed = Array.from(read('features/registry.ts').matchAll(/^ {2}(\w+)Feature,$/gm), ([, name]) => name!);
  expect(listed.toSorted()).toEqual(names.toSorted());
  for (const [index, name] of listed.entries())
    expect(listed.slice(0, index), name).toEqual(expect.arrayContaining([...dependenciesOf(name)]));
});

test.each(names)('%s imports exactly the features that its architecture.json lists', (name) => {
  const imported = sourceFiles()
    .filter((file) => featureOf(file) === name)
    .flatMap((file) => importsOf(file).map(({ target = '' }) => ({ file, other: featureOf(target) ?? name })))
    .filter(({ file, other }) => other !== name && !(isTest(file) && other === COURSE))
    .map(({ other }) => other);
  expect(new Set(imported)).toEqual(new Set(dependenciesOf(name)));
});

test('a feature imports only the files that another feature exports', () => {
  const found = sourceFiles()
    .filter((file) => featureOf(file) !== undefined && !isTest(file))
    .flatMap((file) => importsOf(file).map(({ target = '' }) => ({ file, target, other: featureOf(target) })))
    .filter(({ file, other }) => other !== undefined && other !== featureOf(file))
    .filter(
      ({ target, other }) =>
        featureRules.get(other!)?.exports?.includes(target.replace(`features/${other}/`, '')) === false,
    );
  expect(found.map(({ file, target }) => `${file}: ${target}`)).toEqual([]);
});

test("no script, configuration, test harness or other source has the path of a feature's folder", () => {
  const path = new RegExp(`features/(${names.join('|')})\\b`, 'g');
  const found = ['', '.ci', '.github', 'bin', 'scripts', 'src', 'tests', 'tsconfig']
    .flatMap(filesIn)
    .filter((file) => !file.startsWith('src/features/') && !COMBINED_TESTS.test(file))
    .flatMap((file) =>
      [...readFileSync(join(repository, file), 'utf8').matchAll(path)]
        .filter(([, name]) => !(name === COURSE && COURSE_TOOLS.test(file)))
        .map(([text]) => `${file}: ${text}`),
    );
  expect(found).toEqual([]);
});

/** The text namespaces and dialogs that a feature declares. They have types everywhere, without an import. */
function declaredBy(name: string): string[] {
  const texts = sourceFiles().filter((file) => file.startsWith(`features/${name}/text/en/`));
  const dialogs = /interface DialogNames \{([^}]*)/.exec(read(`features/${name}/feature.ts`))?.[1] ?? '';
  return [
    ...texts.flatMap((file) => Array.from(read(file).matchAll(/^export const (\w+)/gm), ([, one]) => `text ${one}`)),
    ...Array.from(dialogs.matchAll(/(\w+): true/g), ([, one]) => `dialog ${one}`),
  ];
}

test('only a feature and those that depend on it use its text and its dialogs', () => {
  const owners = new Map(names.flatMap((name) => declaredBy(name).map((one) => [one, name] as const)));
  const use = /\b(?:useTexts|translate|messagesOf)\('(\w+)'|\bdialog(?::| [!=]==) '(\w+)'/g;
  const found = sourceFiles()
    .filter((file) => /^(app|features)\//.test(file))
    .flatMap((file) =>
      Array.from(read(file).matchAll(use), ([, text, dialog]) => (text ? `text ${text}` : `dialog ${dialog}`))
        .filter((one) => owners.has(one) && !mayUse(file, owners.get(one)!))
        .map((one) => `src/${file}: ${one} belongs to ${owners.get(one)}`),
    );
  expect(owners.size).toBeGreaterThanOrEqual(names.length);
  expect(found).toEqual([]);
});
