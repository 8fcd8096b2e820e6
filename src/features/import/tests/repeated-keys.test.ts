import { describe, expect, test } from 'vitest';
import { english } from '../../../diagnosis/english/index.ts';
import { wordsOf } from '../../../diagnosis/words.ts';
import { sayerOf } from '../../../protocol/text/say.ts';
import '../../../session/preload.ts';
import { locationOf } from '../logic/check/places.ts';
import { planImport, tryImport } from '../logic/index.ts';
import type { ImportPlan } from '../logic/plan.ts';
import type { ImportResult } from '../logic/types.ts';
import { outlineOf } from '../logic/user-files/outline.ts';
import { core, deployment, joined, service } from './manifests.ts';

type Files = Readonly<Record<string, string>>;

const filesOf = (texts: Files) => Object.entries(texts).map(([path, text]) => ({ path, text }));
const plan = (texts: Files) => planImport(filesOf(texts), { asWritten: true }) as ImportPlan;

/** Each repeat as its file, the discarded line, the kept line and its certainty. */
function repeatsIn(texts: Files | string): string[] {
  const given = filesOf(typeof texts === 'string' ? { 'a.yaml': texts } : texts);
  let read: readonly (typeof given)[number][] = given;
  const { summary } = planImport(given, { asWritten: true }, (manifests) => (read = manifests.files)) as ImportPlan;
  return summary.repeatedKeys!.map(({ sides, assumes }) => {
    const [kept, discarded] = sides.map((side) => locationOf(read.flatMap(outlineOf), side)!);
    return `${kept!.path} ${discarded!.line} ${kept!.line} ${assumes ? 'suspected' : 'certain'}`;
  });
}

const config = (data: string, name = 'a'): string => core('ConfigMap', name, `data:${data}`);

describe('a repeated key is found', () => {
  test.each([
    ['with quotes', config('\n  a: x\n  "a": z'), ['5 6 certain']],
    ['in a flow map', config(' {a: x,\n  a: z}'), ['4 5 certain']],
    ['in a later document', joined(service, config('\n  a: x\n  a: z')), ['10 11 certain']],
    ['three times', config('\n  a: x\n  a: z\n  a: x'), ['6 7 certain', '5 7 suspected']],
    ['with equal maps', config(' {a: x, b: z}\ndata: {b: z, a: x}'), ['4 5 suspected']],
    ['with an alias', config(' &d {a: x}\ndata: *d'), ['4 5 suspected']],
    ['inside a discarded value', config('\n  a: x\n  a: z\ndata: {}'), ['4 7 certain', '5 6 certain']],
    ['in a container', deployment('image: acme/web:2'), ['16 17 certain']],
    ['in a custom resource', 'apiVersion: a.io/v1\nkind: A\nmetadata: {name: a}\nb: 1\nb: 2', ['4 5 certain']],
    [
      'in a list item',
      'apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: ConfigMap\n  metadata: {name: a}\n  metadata: {name: b}',
      ['6 7 certain'],
    ],
    [
      'in JSON',
      '{\n\t"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},\n\t"data":{"a":"1",\n\t"a":"2"}}',
      ['3 4 certain'],
    ],
    ['in a dump', joined(config('\n  a: x\n  a: z'), core('Node', 'n')), ['5 6 certain']],
  ])('%s', (_, text, wanted) => expect(repeatsIn(text)).toEqual(wanted.map((one) => `a.yaml ${one}`)));

  test("in a chart's values and output, once each", () => {
    const chart = {
      'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0',
      'values.yaml': 'a: x\na: z',
      'templates/a.yaml': config('\n  a: "{{ .Values.a }}"\n  a: b'),
    };
    expect(repeatsIn(chart)).toEqual(['Chart.yaml (output) 7 8 certain', 'values.yaml 1 2 certain']);
  });

  test("in a kustomization's resource, but not in a file that it leaves out", () => {
    const text = config('\n  a: x\n  a: z');
    const files = { 'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': text, 'b.yaml': text };
    expect(repeatsIn(files)).toEqual(['a.yaml 5 6 certain']);
  });
});

test.each([
  ['a merge with an override', config('\n  <<: {a: x}\n  <<: {b: x}\n  a: z')],
  ['objects without a separator', config(' {a: x}') + config(' {a: z}', 'b')],
  ['a block of text', config('\n  a: |\n    b: 1\n    b: 2')],
])('%s has no repeated key', (_, text) => expect(repeatsIn(text)).toEqual([]));

test("the trial reports it without a Secret's values", () => {
  const entries = 'stringData: {pw: first-value, pw: second-value, a:third-value, a:third-value}';
  const { mistakes, summary } = tryImport(plan({ 'a.yaml': core('Secret', 'db', entries) })) as ImportResult;
  const repeats = mistakes!.filter(({ rule }) => rule === 'repeatedKey');
  expect(wordsOf(repeats[0]!, sayerOf(english))).toMatchObject({
    title: 'The key "pw" is repeated in Secret db.',
    assumption: undefined,
  });
  expect(repeats).toHaveLength(2);
  expect(JSON.stringify([mistakes, summary])).not.toContain('-value');
});
