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

const sheets = readdirSync(sourceRoot, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
const TOKENS = 'app/ui/tokens.css';

const matches = (pattern: RegExp): string[] =>
  sheets
    .filter((file) => file !== TOKENS)
    .flatMap((file) => (read(file).match(pattern) ?? []).map((text) => `${file}: ${text}`));

// Any mention counts, so this misses an unused class whose name is an ordinary word.
test('the code names every class in the style sheets', () => {
  const classes = sheets.flatMap((file) => classesIn(read(file)).map((name) => ({ file, name })));
  expect(classes).not.toEqual([]);
  expect(classes.filter(({ name }) => !LIBRARY_CLASS.test(name) && !isNamed(name))).toEqual([]);
});

test('only tokens.css defines colors and layers', () => {
  expect(matches(/(?<=[: ])(#[\da-f]{3,8}\b|rgba?\(\d)/g)).toEqual([]);
  expect(matches(/z-index: ([3-9]|\d\d)/g)).toEqual([]);
});

test('every variable that a style sheet needs is defined', () => {
  const defined = new Set([code, ...sheets.map(read)].join('\n').match(/(?<!var\()--[\w-]+/g));
  const used = matches(/(?<=var\()--(?!radix)[\w-]+(?=\))/g);
  expect(used.filter((one) => !defined.has(one.split(': ')[1]!))).toEqual([]);
});

// Chromium restyles everything inside such an element whenever a node is added or removed there. See `usePageClass`.
test('no rule styles the inside of an element around the stage by what that element has', () => {
  const aroundStage = /(^|[\s(,])(html|body|#root|#stage|\.stage|\.shell(--[\w-]+|__stage|__view)?)(?![\w-])/;
  const restylesInside = (file: string): string[] => {
    // Without the arguments of pseudo-classes, spaces and commas only separate compound selectors.
    let css = read(file).replace(/\/\*[^]*?\*\/|@media print \{[^]*?\n\}/g, '');
    while (/\([^()]*\)/.test(css))
      css = css.replace(/\(([^()]*)\)/g, (_, inside) => (/:has/.test(inside) ? ':has' : ''));
    const found = css.match(/[^\s,{};]*:has[^\s,{]*(\s+[^\s{]|\s*\{[^{}]*\{)/g) ?? [];
    return found.filter((selector) => aroundStage.test(selector.split(':has')[0]!));
  };
  expect(sheets.flatMap((file) => restylesInside(file).map((selector) => `${file}: ${selector}`))).toEqual([]);
});

function luminanceOf(hex: string): number {
  const [red, green, blue] = hex.match(/\w\w/g)!.map((channel) => {
    const value = parseInt(channel, 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
}

test.each(['light', 'dark'])('the %s theme has the contrast that WCAG AA asks for', (theme) => {
  const css = theme === 'dark' ? read(TOKENS) : read(TOKENS).split("[data-theme='dark']")[0]!;
  const colors = new Map([...css.matchAll(/--([\w-]+): #(\w+)/g)].map(([, name, hex]) => [name!, luminanceOf(hex!)]));
  const named = (pattern: RegExp) => [...colors].filter(([name]) => pattern.test(name));
  const below = (least: number, fronts: RegExp, backs: RegExp) =>
    named(fronts).flatMap(([front, a]) =>
      named(backs)
        .filter(([, b]) => (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05) < least)
        .map(([back]) => `${front} on ${back}`),
    );
  const tones = /^(accent|ok|wait|bad|done|cloud)$/;
  const surfaces = /^(ground|plane|chrome|card|well|(?!ink).*-soft)$/;
  expect(named(surfaces)).toHaveLength(11);
  expect([
    ...below(4.5, /^ink/, surfaces),
    ...below(4.5, tones, surfaces),
    ...below(4.5, /^on-accent/, tones),
    ...below(4.5, /^on-color/, /^(primary|system|owner)/),
    ...below(4.5, /^on-wait-fill/, /^wait-fill/),
    ...below(3, /^(primary|system|owner|bad-fill|done-fill)/, /^card$/),
  ]).toEqual([]);
});
