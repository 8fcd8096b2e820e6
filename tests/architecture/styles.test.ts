import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isTest, read, sourceFiles, sourceRoot } from './sources.ts';

/** The classes that CodeMirror, React Flow and xterm.js set. */
const LIBRARY_CLASS = /^(cm-|react-flow|xterm|dragging$)/;

const code = sourceFiles()
  .filter((file) => !file.startsWith('simulation/') && !isTest(file))
  .map(read)
  .join('\n');
const words = new Set(code.match(/\b[\w-]+/g));
/** The start of each name that is built in a template, such as `pod--` in `pod--${size}`. */
const prefixes = [...new Set(code.match(/\b[\w-]+[_-](?=\$\{)/g))];

const isNamed = (name: string): boolean =>
  words.has(name) || prefixes.some((prefix) => name.startsWith(prefix) && words.has(name.slice(prefix.length)));

const classesIn = (css: string): string[] =>
  css.replace(/\/\*[^]*?\*\/|'[^'\n]*'/g, '').match(/(?<=\.)[a-z][\w-]*(?=[^{};]*\{)/gi) ?? [];

// Any mention counts, so this misses an unused class whose name is an ordinary word.
test('the code names every class in the style sheets', () => {
  const sheets = readdirSync(sourceRoot, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  const classes = sheets.flatMap((file) => classesIn(read(file)).map((name) => ({ file, name })));
  expect(classes).not.toEqual([]);
  expect(classes.filter(({ name }) => !LIBRARY_CLASS.test(name) && !isNamed(name))).toEqual([]);
});
