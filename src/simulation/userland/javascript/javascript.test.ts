import { expect, test } from 'vitest';
import { runWords } from '../../../../tests/harness/container-script.ts';

const run = (script: string): string => runWords(['node', '-e', script], { image: 'node:20' }).out.trimEnd();

test.each([
  ['console.log([3, 1, 2].sort((a, b) => b - a).map((x) => `${x}!`).join(" "))', '3! 2! 1!'],
  ['const { a, b = 2 } = { a: 1 }; const [c, ...d] = [3, 4, 5]; console.log(a + b + c, d)', '6 [ 4, 5 ]'],
  ['for (const [k, v] of Object.entries({ x: 1, y: null })) console.log(k, v?.z ?? "none")', 'x none\ny none'],
  ['try { null.x } catch (e) { console.log(e.message) }', "Cannot read properties of null (reading 'x')"],
  ['setTimeout(() => console.log("late"), 50); console.log("early")', 'early\nlate'],
  [
    'const wait = (ms) => new Promise((done) => setTimeout(done, ms)); (async () => { await wait(20); console.log("a"); })().then(() => console.log("b"))',
    'a\nb',
  ],
  ['let i = 0; while (true) { if (++i > 3) break; if (i === 2) continue; console.log(i) }', '1\n3'],
])('%s', (script, expected) => {
  expect(run(script)).toBe(expected);
});

test.each([
  ['const f = () => f(); f()', 'RangeError: Maximum call stack size exceeded'],
  ['let s = "x"; while (true) s += s', 'RangeError: Invalid string length'],
  ['[].constructor.constructor("return process")()', "Cannot read properties of undefined (reading 'constructor')"],
  ['console.log(typeof "".__proto__, typeof ({}).constructor)', 'undefined undefined'],
])('no script reaches beyond its container: %s', (script, expected) => {
  expect(run(script)).toContain(expected);
});

test.each([
  [
    'fetch("http://10.0.0.2/").then((r) => r.json()).catch((e) => console.log(e.name, e.message))',
    'SyntaxError Unexpected token in JSON',
  ],
  ['setTimeout(() => { try { require("/broken.js") } catch (e) { console.log(e.message) } }, 1)', 'in /broken.js'],
  ['setTimeout(() => require("/broken.json"), 1)', 'SyntaxError: Unexpected token in JSON: {bad'],
  ['setTimeout(() => encodeURIComponent("\\ud83d"), 1)', 'URIError: URI malformed'],
])('what cannot be read is an error of the script: %s', (script, expected) => {
  const files = { '/broken.js': 'let = = 1', '/broken.json': '{bad' };
  expect(runWords(['node', '-e', script], { image: 'node:20', files }).out).toContain(expected);
});

test.each([
  ['-1', 255],
  ['3', 3],
  ['', 0],
])('process.exit(%s) is the exit code %d', (code, expected) => {
  expect(runWords(['node', '-e', `process.exit(${code})`], { image: 'node:20' }).code).toBe(expected);
});

test('a script reads files from where it was started, and requires them from where it stands', () => {
  const files = {
    '/data/a.txt': 'here',
    '/app/main.js': 'console.log(require("./lib/one"), process.cwd(), require("fs").readFileSync("a.txt"))',
    '/app/lib/one.js': 'module.exports = `${__dirname} ${require("./two")}`',
    '/app/lib/two.js': 'module.exports = 2',
  };
  const options = { image: 'node:20', folder: '/data', files };
  expect(runWords(['node', '/app/main.js'], options).out).toBe('/app/lib 2 /data here\n');
  const started = { '/app/package.json': '{"scripts": {"start": "node main.js"}}', '/app/a.txt': 'there' };
  const npm = runWords(['npm', 'start'], { image: 'node:20', files: { ...files, ...started } });
  expect(npm.out).toContain('/app/lib 2 /app there\n');
  expect(runWords(['node', '-p', 'require("fs").readFileSync("a.txt")'], options).out).toBe('here\n');
});

test.each([`${'('.repeat(5_000)}1${')'.repeat(5_000)}`, `${'1+'.repeat(20_000)}1`])(
  'an expression that is too deep to parse is reported as unsupported: %#',
  (script) => {
    const { code, out } = runWords(['node', '-e', script], { image: 'node:20' });
    expect(out).toContain('does not support expressions with more than 300 operators or 60 nested brackets');
    expect(code).toBe(1);
  },
);

test.each([
  ['node:20', 'node', '-e', 'const all = []; while (true) all.push("x".repeat(100_000))'],
  ['python:3.12', 'python', '-c', 'all = []\nwhile True: all.append("x" * 100000)'],
])('what a script in %s holds counts as its memory', (image, ...words) => {
  expect(runWords(words, { image, limitS: 0.25 }).memoryBytes).toBeGreaterThan(64 * 1_048_576);
});

test('of two files that require each other, the second sees what the first has exported so far', () => {
  const files = {
    '/app/a.js': 'exports.early = 1; const b = require("./b"); exports.late = 2; console.log(b.seen, b.later())',
    '/app/b.js': 'const a = require("./a"); exports.seen = [a.early, a.late]; exports.later = () => a.late',
  };
  expect(runWords(['node', '/app/a.js'], { image: 'node:20', files }).out).toBe('[ 1, undefined ] 2\n');
});
