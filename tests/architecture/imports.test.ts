import { describe, expect, test } from 'vitest';
import { clusterFolders, namesFile, objection, packageObjection, roomOf } from './import-table.ts';
import { openToFeatures } from './open-to-features.ts';
import { importsOf, isTest, sourceFiles } from './sources.ts';

const testPackages = ['vitest', 'fast-check', 'node:', '@testing-library/', 'fake-indexeddb', '@xyflow/react'];

function complaintsOf(file: string): string[] {
  // A feature's integration tests, like those in tests/, may import anything.
  if (file.includes('/tests/')) return [];
  return importsOf(file).flatMap(({ specifier, target, typeOnly, isGlob }) => {
    // This is how jobs, commands, plug-ins and second windows are found without naming a feature.
    if (isGlob && (file.startsWith('hosts/') || file === 'notes.tsx')) return [];
    if (target === undefined) {
      if (isTest(file) && testPackages.some((name) => specifier === name || specifier.startsWith(name))) return [];
      return packageObjection(file, specifier) ?? [];
    }
    // The version is defined once, in package.json.
    if (file === 'protocol/sessions/engine.ts' && target === '../package.json') return [];
    if (target.includes('/tests/')) return isTest(file) ? [] : `imports ${specifier}, which is test code`;
    if (target.startsWith('../')) return `imports ${specifier}, which is outside src/`;
    return /\.tsx?$/.test(target) ? (objection(file, target, typeOnly) ?? []) : [];
  });
}

test('every import in src/ is one that the table allows', () => {
  const complaints = sourceFiles().flatMap((file) =>
    complaintsOf(file).map((complaint) => `src/${file}: ${complaint}`),
  );
  expect(complaints).toEqual([]);
});

test("the stage, the views and the guide don't import each other's code, types or styles, and the kit imports none", () => {
  const partOf = (file: string) => /^app\/(stage|views|guide|view-frame|shell)\//.exec(file)?.[1];
  const crossing = sourceFiles()
    .filter((file) => /^app\/(stage|views|guide|kit)\//.test(file))
    .flatMap((file) =>
      importsOf(file)
        .filter(({ target = '' }) => partOf(target) && partOf(target) !== partOf(file))
        .map(({ target }) => `${file}: ${target}`),
    );
  expect(crossing).toEqual([]);
});

test('everything that is open to features exists', () => {
  expect(openToFeatures.filter((entry) => !sourceFiles().some((file) => namesFile(entry, file)))).toEqual([]);
});

test('no import leads round in a circle of rooms below the line', () => {
  const edges = new Map<string, Set<string>>();
  for (const file of sourceFiles().filter((name) => name.startsWith('simulation/') && !isTest(name))) {
    const from = roomOf(file).name;
    const targets = importsOf(file).flatMap(({ target }) =>
      target !== undefined && /\.tsx?$/.test(target) ? roomOf(target).name : [],
    );
    edges.set(from, new Set([...(edges.get(from) ?? []), ...targets.filter((to) => to !== from)]));
  }
  expect([...edges.keys()].filter((room) => reaches(edges, room, room))).toEqual([]);
});

test('each folder of simulation/cluster may import only the folders listed before it', () => {
  const folders = Object.keys(clusterFolders);
  for (const [index, folder] of folders.entries())
    expect(folders.slice(0, index)).toEqual(expect.arrayContaining([...clusterFolders[folder]]));
});

test('no file needs itself by way of others', () => {
  const edges = new Map<string, Set<string>>();
  for (const file of sourceFiles().filter((name) => !isTest(name))) {
    // A lazy module may use the code that declares it, which has been evaluated by the time the host loads it.
    const declaresModules = /^simulation\/.*\/lazy\.ts$/.test(file);
    const needed = importsOf(file).filter(({ typeOnly, isDynamic }) => !typeOnly && !(isDynamic && declaresModules));
    edges.set(file, new Set(needed.flatMap(({ target }) => target ?? [])));
  }
  expect(inCircles(edges)).toEqual([]);
});

/**
 * Finds import cycles by repeatedly removing the files that import nothing or that nothing imports. Returns the rest.
 */
function inCircles(edges: ReadonlyMap<string, ReadonlySet<string>>): readonly string[] {
  const left = new Map(
    [...edges].map(([file, targets]) => [file, new Set([...targets].filter((to) => edges.has(to)))]),
  );
  for (let size = -1; size !== left.size;) {
    size = left.size;
    const needed = new Set([...left.values()].flatMap((targets) => [...targets]));
    for (const [file, targets] of left) {
      for (const target of targets) if (!left.has(target)) targets.delete(target);
      if (targets.size === 0 || !needed.has(file)) left.delete(file);
    }
  }
  return [...left.keys()];
}

function reaches(edges: ReadonlyMap<string, ReadonlySet<string>>, from: string, to: string): boolean {
  const seen = new Set<string>();
  const open = [...(edges.get(from) ?? [])];
  while (open.length > 0) {
    const room = open.pop()!;
    if (room === to) return true;
    if (!seen.has(room)) open.push(...(edges.get(room) ?? []));
    seen.add(room);
  }
  return false;
}

describe('the table itself', () => {
  const kubelet = 'simulation/components/kubelet/pod-workers.ts';

  test.each([
    [
      kubelet,
      'simulation/components/containerd/cri.ts',
      'simulation/components/kubelet may not import simulation/components/containerd',
    ],
    [
      'simulation/components/etcd/mvcc/watch.ts',
      'simulation/kinds/registry.ts',
      'simulation/components/etcd may not import simulation/kinds',
    ],
    [
      'simulation/engine/queue.ts',
      'simulation/apimachinery/meta.ts',
      'simulation/engine may not import simulation/apimachinery',
    ],
    [
      'simulation/outside/cloud/vm.ts',
      'simulation/outside/traffic/user.ts',
      'simulation/outside/cloud may not import simulation/outside/traffic',
    ],
    ['app/stage/stage.tsx', 'simulation/cluster/cluster.ts', 'app/stage may not import simulation/cluster'],
    [
      'app/panels/events/events.tsx',
      'app/panels/manifest/manifest.tsx',
      'app/panels/events may not import app/panels/manifest',
    ],
    ['app/state/store.ts', 'app/stage/stage.tsx', 'app/state may not import app/stage'],
    ['app/guide/Guide.tsx', 'app/stage/graph.ts', 'app/guide may not import app/stage'],
    ['app/guide/status/facts.ts', 'app/views/drawing/parts.ts', 'app/guide/status may not import app/views/drawing'],
    ['app/views/new/draw.ts', 'app/stage/graph.ts', 'app/views/new may not import app/stage'],
    ['app/kit/steps/steps.ts', 'app/stage/graph.ts', 'app/kit/steps may not import app/stage'],
    ['read-cluster/pods.ts', 'app/state/index.ts', 'read-cluster may not import app/state'],
    ['features/quiz/page/open.ts', 'app/stage/graph.ts', "app/stage/graph.ts isn't listed in open-to-features.ts"],
    ['features/quiz/feature.ts', 'app/state/store.ts', "app/state/store.ts isn't listed in open-to-features.ts"],
    ['hosts/node/serve.ts', 'hosts/worker/worker.ts', 'hosts/node may not import hosts/worker'],
    ['app/shell/Shell.tsx', 'features/quiz/page/open.ts', 'app may not import features/quiz/page'],
    ['app/App.tsx', 'features/registry.ts', 'app may not import features'],
    ['features/quiz/page/open.ts', 'features/exam/page/work.ts', "quiz doesn't depend on exam"],
    ['features/quiz/logic/read.ts', 'app/state/store.ts', 'features/quiz/logic may not import app/state'],
  ])('%s may not import %s', (from, to, complaint) => {
    expect(objection(from, to, false)).toBe(complaint);
  });

  test.each([
    [kubelet, 'simulation/components/kubelet/status/patch.ts'],
    [kubelet, 'simulation/client-go/informer.ts'],
    ['simulation/cluster/bootstrap.ts', 'simulation/components/kubelet/kubelet.ts'],
    ['app/App.tsx', 'app/stage/stage.tsx'],
    ['app/panels/registry.ts', 'app/panels/events/events.tsx'],
    ['main.tsx', 'hosts/worker/worker.ts'],
  ])('%s may import %s', (from, to) => {
    expect(objection(from, to, false)).toBeUndefined();
  });

  test('the protocol takes types from apimachinery, never code', () => {
    expect(objection('protocol/records/records.ts', 'simulation/apimachinery/meta.ts', true)).toBeUndefined();
    expect(objection('protocol/records/records.ts', 'simulation/apimachinery/meta.ts', false)).toMatch(/types only/);
  });

  test('a folder of simulation/cluster may not import even a type from above', () => {
    const supervisor = 'simulation/cluster/assembly/supervisor.ts';
    expect(objection(supervisor, 'simulation/cluster/cluster.ts', true)).toMatch(/may not import/);
    expect(objection(supervisor, 'simulation/cluster/commands/faults.ts', true)).toMatch(/may not import/);
    expect(objection('simulation/cluster/commands/faults.ts', supervisor, false)).toBeUndefined();
  });

  test('packages are listed room by room', () => {
    expect(packageObjection(kubelet, 'kubernetes-types/core/v1.d.ts')).toBeUndefined();
    expect(packageObjection(kubelet, 'react')).toBe('simulation/components/kubelet may not use react');
    expect(packageObjection('app/state/store.ts', 'react')).toBe('app/state may not use react');
    expect(packageObjection('hosts/node/serve.ts', 'node:http')).toBeUndefined();
    expect(packageObjection('hosts/worker/worker.ts', 'node:http')).toBe('hosts/worker may not use node:http');
  });

  test('a file outside every room is an error', () => {
    expect(() => roomOf('basement/x.ts')).toThrow(/in no room/);
  });
});
