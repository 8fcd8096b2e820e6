import { expect, test } from 'vitest';
import { mergedChunks } from './merged-chunks.ts';
import { ModuleGraph } from './module-graph.ts';

/** A module's ID is the path that others import. Those named `pure…` have no side effects. */
function graphOf(sources: Record<string, string>): ModuleGraph {
  const found = (code: string, pattern: RegExp) => [...new Set([...code.matchAll(pattern)].map(([, name]) => name!))];
  const modules = Object.entries(sources).map(([id, code]) => {
    const importedIds = found(code, /(?:from|import) '(\w+)'/g);
    const exports = [...found(code, /export const (\w+)/g), ...found(code, /export (\*) from/g)];
    const dynamicallyImportedIds = found(code, /import\('(\w+)'\)/g);
    return [id, { code, importedIds, dynamicallyImportedIds, exports, moduleSideEffects: !id.startsWith('pure') }];
  });
  return new ModuleGraph(new Map(modules));
}

const parts = { pureA: 'export const a = 1', pureB: 'export const b = 1' };

test.each([
  ["export { a as x } from 'pureA'; export { b } from 'pureB'", 'x'],
  ["export * from 'pureA'; export * from 'pureB'", 'a'],
  ["import * as A from 'pureA'; import * as B from 'pureB'; export { A, B }", 'A'],
])('a name that is passed on loads only its own module: %s', (pureList, name) => {
  const graph = graphOf({ main: `import { ${name} } from 'pureList'`, pureList, ...parts });
  expect(graph.loadedBy(['main'])).toEqual(new Set(['main', 'pureA']));
});

test('a module with side effects is loaded even if nothing of it is used', () => {
  const graph = graphOf({
    main: "import { a } from 'list'",
    list: "export * from 'pureA'; import 'css'",
    css: '',
    ...parts,
  });
  expect(graph.loadedBy(['main'])).toEqual(new Set(['main', 'list', 'css', 'pureA']));
});

test('a lazy list of exports loads all that it lists, but only later', () => {
  const graph = graphOf({ main: "import('pureList')", pureList: "export { b } from 'pureB'", ...parts });
  expect(graph.loadedBy(['main'])).toEqual(new Set(['main']));
  expect(graph.reachableFrom(['main'])).toEqual(new Set(['main', 'pureList', 'pureB']));
});

function merge(sources: Record<string, string>, roots: string[], kindOf = (_id: string) => 'page'): string[] {
  const graph = graphOf(sources);
  const kinds = new Map(Object.keys(sources).map((id) => [id, kindOf(id)]));
  const loads = roots.map((root) => graph.loadedBy([root]));
  return mergedChunks(graph, kinds, loads)
    .map((ids) => ids.toSorted().join(' '))
    .sort();
}

test("small modules share a chunk, but a small load doesn't get a large module", () => {
  const sources = { editor: `import 'helper'; //${'x'.repeat(500_000)}`, menu: "import 'helper'", helper: '' };
  expect(merge(sources, ['editor', 'menu'])).toEqual(['editor', 'helper menu']);
});

test("chunks aren't merged across kinds, or so that they would import each other", () => {
  const sources = { top: "import 'middle'", middle: "import 'bottom'", bottom: '' };
  const kindOf = (id: string) => (id === 'middle' ? 'worker' : 'page');
  expect(merge(sources, ['top', 'middle', 'bottom'], kindOf)).toEqual(['bottom', 'middle', 'top']);
});
