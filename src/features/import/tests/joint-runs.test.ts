import { expect, test } from 'vitest';
import '../../../session/preload.ts';
import { testAllFixes } from '../logic/check/joint-runs.ts';
import { runImport } from '../logic/index.ts';
import type { ImportFile, ImportResult } from '../logic/types.ts';
import { core, deployment, joined } from './manifests.ts';

const run = (files: readonly ImportFile[]) => runImport(files, { runsApp: true }) as ImportResult;
const app = (name: string, container = ''): string => deployment(container).replaceAll('web', name);
const rejected = (name: string): string => app(name, 'comand: [serve]');
const tiny = (name: string): string => app(name, 'resources: {limits: {memory: 128m}}');
const uses = (name: string, map: string): string => app(name, `envFrom: [{configMapRef: {name: ${map}}}]`);

/** The documents that each run changed, by their index, and each fix's outcome with the object that still fails. */
function tested(...documents: string[]) {
  const files = [{ path: 'app.yaml', text: joined(...documents) }];
  const [before, runs] = [run(files), [] as string[]];
  const runCopy = (copy: readonly ImportFile[]): ImportResult => {
    const changed = copy[0].text.split('---\n').flatMap((text, index) => (text === documents[index] ? [] : index));
    runs.push(changed.join('+'));
    return run(copy);
  };
  const results = testAllFixes(files, before, runCopy, () => {});
  const outcomes = before
    .mistakes!.flatMap(({ fixes = [] }) => fixes)
    .map((fix) => results.get(fix))
    .map((result) => [result?.outcome ?? 'dropped', result?.remaining?.sides[0].object?.name].join(' ').trim());
  return { runs, outcomes };
}

test('unrelated fixes share a run, which still has the first failure', () => {
  expect(tested(tiny('cart'), tiny('mail'), tiny('stock'))).toEqual({
    runs: ['0', '1+2'],
    outcomes: ['partly mail', 'partly cart', 'partly cart'],
  });
});

test('a fix works only if a run with no other fix shows that', () => {
  const suspected = (name: string): string => app(name, 'args: [--level debug]');
  expect(tested(tiny('cart'), suspected('mail'), suspected('stock'))).toEqual({
    runs: ['0', '1+2'],
    outcomes: ['works', 'untested', 'untested'],
  });
});

test('fixes with an object in common never share a run', () => {
  const { runs } = tested(tiny('cart'), app('mail', 'args: [--level debug]\nresources: {limits: {memory: 128m}}'));
  expect(runs).toEqual(['0', '1', '1']);
});

test('fixes that compete for node capacity never share a run', () => {
  const large = (name: string): string => app(name, 'resources: {requests: {memory: 512Gi}}');
  expect(tested(tiny('cart'), large('mail'), large('stock')).runs).toEqual(['0', '1', '2']);
});

test("a fix that breaks something is dropped after a run of its own, and the others aren't", () => {
  const settings = core('ConfigMap', 'settings', 'data: {a: b}');
  const { runs, outcomes } = tested(
    rejected('cart'),
    uses('mail', 'setings'),
    settings,
    uses('stock', 'settings'),
    uses('user', 'featurs'),
    core('ConfigMap', 'features', 'data: {a: b}'),
  );
  expect(outcomes).toEqual(['partly mail', 'partly cart', 'dropped', 'partly cart', 'partly cart']);
  expect(runs).toEqual(['0', '1+4', '2+5', '2', '5']);
});

test("if a joint run removes the first failure too, it doesn't count", () => {
  const files = [{ path: 'app.yaml', text: joined(tiny('cart'), tiny('mail'), tiny('stock')) }];
  const before = run(files);
  const fixedIn = (copy: readonly ImportFile[]): number => copy[0].text.match(/128Mi/g)!.length;
  const runCopy = (copy: readonly ImportFile[]) => (fixedIn(copy) > 1 ? { ...before, mistakes: [] } : before);
  expect(testAllFixes(files, before, runCopy, () => {}).size).toBe(0);
});
