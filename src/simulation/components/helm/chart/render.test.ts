import { describe, expect, test } from 'vitest';
import { Budget } from '../../../apimachinery/go-template/budget.ts';
import { loadChart } from './chart.ts';
import { renderTemplates } from './render.ts';

const options = {
  name: 'r',
  namespace: 'default',
  revision: 1,
  isUpgrade: false,
  nowUs: 0,
  seed: '1',
  kubeVersion: 'v1.37.0',
  apiVersions: [],
};
const list = Array.from({ length: 1000 }, (_, i) => `k${i}`);
const values = { list, map: Object.fromEntries(list.map((key) => [key, 1])), text: 'a'.repeat(5000) };

/** Renders a chart with `copies` of a template. The budget is small, so that the tests reach it quickly. */
function render(text: string, copies = 1): string {
  const files = new Map([
    ['Chart.yaml', 'name: c\nversion: 1.0.0'],
    ['data.txt', values.text],
  ]);
  for (let i = 0; i < copies; i++) files.set(`templates/${i}.yaml`, text);
  return [...renderTemplates(loadChart(files), values, options, new Budget(100_000)).values()].join('');
}

const loop = (rounds: number, call: string): string =>
  `{{ range ${rounds} }}{{ with $.Values }}{{ $x := ${call} }}{{ end }}{{ end }}`;

describe('the budget', () => {
  test.each([
    'until 1000',
    'untilStep 0 2000 2',
    'seq 1000',
    'randAlpha 1000',
    'len .map',
    'keys .map',
    'omit .map "a"',
    'deepCopy .map',
    'merge dict .map',
    'sortAlpha .list',
    'uniq .list',
    'toYaml .list',
    'split "" .text',
    'sha256sum .text',
    'b64enc .text',
    'genCA .text 1',
    'regexMatch "b" .text',
    'fromYaml .text',
    'printf "%q" .text',
    '$.Files.AsSecrets',
  ])('counts the work of %s', (call) => {
    expect(render(loop(1, call))).toBe('');
    expect(() => render(loop(100, call))).toThrow('too much work');
  });

  test.each([
    'regexFindAll "a*b|a" .text -1',
    'printf (repeat 100 "%[1]v") .list',
    'regexFind (repeat 100 "(a*)") (trunc 500 .text)',
    'dateModify .text now',
    'list (randAlpha -999999999) (until 99999)',
  ])('stops the single call %s', (call) => expect(() => render(loop(1, call))).toThrow('too much work'));

  test.each([loop(10, 'until 1000'), '{{ repeat 2000 "- a\\n" }}'])('is shared by all templates: %s', (text) => {
    expect(() => render(text)).not.toThrow();
    expect(() => render(text, 10)).toThrow('too much work');
  });

  test.each(['include "d" (dict "context" $)', 'default dict .map', 'hasKey .map "a"', 'tpl "a" $'])(
    "doesn't charge %s for the size of the map",
    (call) => expect(render(`{{ define "d" }}{{ end }}${loop(1000, call)}`)).toBe(''),
  );

  test('a large map becomes empty with its last key', () =>
    expect(
      render(
        '{{ with .Values.map }}{{ range $.Values.list }}{{ $_ := unset $.Values.map . }}{{ end }}{{ empty . }}{{ end }}',
      ),
    ).toBe('true'));
});

describe('literals', () => {
  test.each([
    ['mulf 3 0x1p10 | int', '3072'],
    ['-0X1.8P-1', '-0.75'],
    ['1_0.5', '10.5'],
    ['-9223372036854775808', '-9223372036854775808'],
    [String.raw`'\U0010FFFF'`, '1114111'],
    [String.raw`"\xed\x95\x9c\\xed"`, '한\\xed'],
  ])('%s is %s', (text, expected) => expect(render(`{{ ${text} }}`)).toBe(expected));

  test.each(['08', '1__0', '1_', '0x1.8', '1e999', '9223372036854775808', '1i', String.raw`'\400'`, String.raw`"\'"`])(
    '%s is refused',
    (text) => expect(() => render(`{{ ${text} }}`)).toThrow('parse error'),
  );
});
