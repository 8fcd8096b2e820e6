import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { flags } from '../../src/hosts/node/options.ts';

const repository = join(import.meta.dirname, '../..');
const read = (file: string): string => readFileSync(join(repository, file), 'utf8');
const { version, dependencies } = JSON.parse(read('package.json')) as { version: string; dependencies?: object };

const featureFiles = readdirSync(join(repository, 'src/features'), { recursive: true, encoding: 'utf8' })
  .map((file) => join('src/features', file))
  .sort();
const usageFiles = featureFiles.filter((file) => file.endsWith('.usage.txt'));

/** What the help needs of a checkout, away from every node_modules. */
const bare = mkdtempSync(join(tmpdir(), 'kubeglass-bare-'));
beforeAll(() => {
  for (const path of ['bin', 'package.json']) cpSync(join(repository, path), join(bare, path), { recursive: true });
  for (const file of usageFiles) cpSync(join(repository, file), join(bare, file));
});
afterAll(() => rmSync(bare, { recursive: true }));

const kubeglass = (...argv: string[]): string =>
  execFileSync(process.execPath, [join(bare, 'bin/kubeglass.mjs'), ...argv], { cwd: tmpdir(), encoding: 'utf8' });

test('--version and --help need nothing but Node', () => {
  expect(kubeglass('--version')).toBe(`${version}\n`);
  const sections = ['bin/usage.txt', ...usageFiles].map((file) => read(file).trimEnd()).sort();
  for (const argv of [['--help'], ['serve', '-h']])
    expect(
      kubeglass(...argv)
        .trimEnd()
        .split('\n\n')
        .sort(),
    ).toEqual(sections);
});

test.each(featureFiles.filter((file) => file.endsWith('.command.ts')))('%s has a help text of its own', (file) => {
  expect(kubeglass(basename(file, '.command.ts'), '--help')).toBe(read(file.replace(/command\.ts$/, 'usage.txt')));
});

test('the lock file has the version of package.json', () => {
  expect(JSON.parse(read('package-lock.json'))).toMatchObject({ version, packages: { '': { version } } });
});

test.each(Object.keys(flags))('--%s is explained by --help and in docs/SERVE.md', (name) => {
  expect(read('bin/usage.txt')).toMatch(new RegExp(`^  --${name} `, 'm'));
  expect(read('docs/SERVE.md')).toMatch(new RegExp(`^\\| \`--${name}[ \`]`, 'm'));
});

test('who installs the package installs nothing else: all that it needs is bundled, and stands under devDependencies', () => {
  expect(dependencies).toBeUndefined();
});
