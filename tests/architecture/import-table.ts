import { dependenciesOf, featureOf, featureRules } from './feature-rules.ts';
import { openToFeatures } from './open-to-features.ts';
import { isTest } from './sources.ts';

/** Who may import whom: the table of docs/MODULES.md as data. A room is a folder; `x/*` stands for every folder in x, and those are strangers to each other. */
export interface Room {
  /** As in this table. Files in the same room may always import each other. */
  readonly room: string;
  /** Rooms, `x/**` for all rooms in x, `x/` for all files in x, or single files. */
  readonly mayImport: readonly string[];
  /** Imported as types only: nothing of these rooms is in the room's code when it runs. */
  readonly typesOnly?: readonly string[];
  /** From the package registry; `node:` stands for Node's own modules. A name covers its subpaths. */
  readonly packages: readonly string[];
}

const versions = 'simulation/versions';
const ground = [versions, 'simulation/loading', 'simulation/engine', 'simulation/apimachinery', 'simulation/contracts'];
const world = [...ground, 'yaml', 'simulation/linux', 'simulation/kinds', 'simulation/client-go'];
const types = ['kubernetes-types'];
/** Encodings and hashes, which every room may use. */
const everywhere = ['@exodus/bytes', '@noble/hashes'];
/** Functions on maps and lists that import nothing, and that every room may use. */
const generic = ['protocol/collections.ts', 'protocol/bisect.ts'];
/** What a component shows of itself has one type, for it and for the page. */
const shown = ['protocol/insides'];
const ui = [...types, 'react', 'react-dom', 'i18next', 'framer-motion', 'radix-ui', 'zustand', 'lucide-react'];
const editor = ['codemirror', '@codemirror', '@lezer', '@replit/codemirror-vim'];
const charts = ['d3-scale', 'd3-shape', '@tanstack/react-virtual'];
const terminal = ['@xterm', 'xterm-readline', 'dompurify'];
const onNode = ['features/*/logic', 'hosts/node', 'session/**', 'simulation/cluster', 'protocol', 'yaml'];
const base = [
  'app/feature-api',
  'app/state/hooks',
  'app/state/session',
  'app/state',
  'app/ui',
  'app/i18n',
  'protocol',
  'read-cluster',
  'world',
  // Quantities and selectors mean the same on the page as in the simulation.
  'simulation/apimachinery',
];

/** What the stage, the views, the guide and the panels build on. */
const view = [...base, 'app/kit/**'];
const drawnView = [...view, 'app/views/drawing', 'yaml'];
/** The views that reuse parts of other views. */
const borrowedViews = {
  creation: ['stored-state', 'node'],
  webhook: ['stored-state'],
  dns: ['stored-state', 'pod', 'capacity', 'network'],
  queue: ['stored-state', 'pod', 'capacity', 'network'],
};

/** The first room that a file's folder matches is its room: the particular stands before the general. */
export const importTable: readonly Room[] = [
  { room: 'yaml', mayImport: [], packages: [] },
  { room: 'simulation/loading', mayImport: [], packages: [] },
  { room: versions, mayImport: [], packages: [] },
  {
    room: 'simulation/engine',
    mayImport: [versions],
    typesOnly: ['simulation/loading', 'simulation/contracts'],
    packages: [],
  },
  { room: 'simulation/apimachinery/duration', mayImport: [], packages: [] },
  {
    room: 'simulation/apimachinery',
    mayImport: ['simulation/apimachinery/duration', 'simulation/loading', versions],
    packages: [...types, 're2js', 'fflate', 'pako', '@jest/diff-sequences'],
  },
  { room: 'simulation/contracts', mayImport: [], typesOnly: [versions], packages: types },
  { room: 'simulation/linux', mayImport: ['simulation/engine'], typesOnly: shown, packages: [] },
  {
    room: 'simulation/kinds',
    mayImport: ['simulation/apimachinery', 'simulation/loading', versions],
    packages: [...types, '@marcbachmann/cel-js', 'croner'],
  },
  { room: 'simulation/client-go', mayImport: [...ground, 'simulation/kinds'], typesOnly: shown, packages: types },
  {
    room: 'simulation/components/etcd',
    mayImport: ['simulation/engine', 'simulation/contracts', 'simulation/loading'],
    typesOnly: shown,
    packages: [],
  },
  {
    room: 'simulation/components/kubectl',
    mayImport: world,
    typesOnly: shown,
    packages: [...types, 'yargs-parser', 'leven'],
  },
  // Like the real one, Helm is built on kubectl's libraries.
  {
    room: 'simulation/components/helm',
    mayImport: [...world, 'simulation/components/kubectl'],
    packages: [...types, 'adler-32', 'fflate', 'semver'],
  },
  { room: 'simulation/components/*', mayImport: world, typesOnly: shown, packages: types },
  { room: 'simulation/outside/*', mayImport: world, typesOnly: shown, packages: types },
  {
    room: 'simulation/userland',
    mayImport: world,
    typesOnly: shown,
    packages: [...types, 'acorn', '@gabrielbryk/jq-ts'],
  },
  {
    room: 'simulation/cluster',
    mayImport: ['simulation/**', 'protocol', ...shown, 'yaml'],
    packages: [...types, 'tinyqueue'],
  },
  // Korean grammar, which the page's text and the grading command share.
  { room: 'protocol/korean', mayImport: [], packages: [] },
  { room: 'protocol/insides', mayImport: [], typesOnly: ['simulation/contracts'], packages: [] },
  {
    room: 'protocol',
    mayImport: ['yaml', 'protocol/insides', 'simulation/apimachinery/duration', versions],
    typesOnly: ['simulation/apimachinery'],
    packages: [...types, 'zod', 'fflate', '@exodus/bytes'],
  },
  { room: 'read-cluster', mayImport: ['protocol', 'simulation/apimachinery'], typesOnly: ['world'], packages: types },
  { room: 'world', mayImport: ['protocol', 'read-cluster'], packages: ['zustand/vanilla'] },
  // It evaluates NetworkPolicies with the network plugin's rules, and takes only tolerations from the kinds.
  {
    room: 'diagnosis',
    mayImport: [
      'protocol',
      'read-cluster',
      'world',
      'simulation/apimachinery',
      'simulation/components/cni',
      'simulation/kinds',
    ],
    packages: types,
  },
  { room: 'session/jobs', mayImport: [], packages: [] },
  { room: 'session', mayImport: ['simulation/cluster', 'protocol'], packages: [] },
  { room: 'library', mayImport: ['session', 'protocol', 'yaml'], packages: [] },
  ...[...featureRules].flatMap(([name, { logicMayImport: mayImport }]) =>
    mayImport ? [{ room: `features/${name}/logic`, mayImport, packages: types }] : [],
  ),
  {
    room: 'features/*/logic',
    // Lessons read objects with the simulation's own functions.
    mayImport: [
      'features/*/logic',
      'session/**',
      'simulation/**',
      'protocol',
      'protocol/korean',
      'yaml',
      'read-cluster',
      'world',
      'diagnosis',
    ],
    packages: [...types, 'js-yaml', 'markdown-it', 'markdown-it-cjk-friendly', 'zod'],
  },
  {
    room: 'features/*/page',
    mayImport: [
      'features/*/page',
      'features/*/text',
      'features/*/logic',
      'session/jobs',
      'simulation/apimachinery',
      ...openToFeatures,
      'embed',
      'diagnosis',
      'read-cluster',
      'world',
      'protocol',
      'yaml',
    ],
    packages: [...ui, ...editor, 'js-yaml', 'uqr'],
  },
  // English that a command prints too is in the feature's logic.
  { room: 'features/*/text', mayImport: ['app/i18n', 'features/*/logic'], packages: [] },
  { room: 'features/*/command', mayImport: [...onNode, 'features/*/command', 'diagnosis'], packages: ['node:'] },
  { room: 'features/*/server', mayImport: onNode, packages: ['node:', 'hono', '@hono/node-server', 'zod'] },
  // The descriptors, and their registry.
  {
    room: 'features/*',
    mayImport: ['features/*/page', 'features/*/text', ...openToFeatures],
    packages: ['react', 'zustand'],
  },
  { room: 'features', mayImport: ['features/*'], typesOnly: ['app/feature-api'], packages: [] },
  {
    room: 'hosts/worker',
    mayImport: ['session/**', 'simulation/cluster', 'protocol'],
    packages: ['fflate', 'idb'],
  },
  {
    room: 'hosts/node',
    mayImport: ['session/**', 'simulation/cluster', 'protocol', 'yaml'],
    packages: ['node:', 'hono', '@hono/node-server', '@peculiar/x509', 'reflect-metadata', 'ws', 'env-paths'],
  },
  { room: 'hosts/*', mayImport: ['simulation/cluster', 'protocol'], packages: ['node:'] },
  { room: 'app/i18n', mayImport: ['protocol/korean', 'protocol/time.ts'], packages: ['i18next', 'react'] },
  { room: 'app/ui', mayImport: ['app/i18n'], typesOnly: ['read-cluster'], packages: [...ui, 'react-error-boundary'] },
  { room: 'app/state/session', mayImport: ['protocol'], packages: ['idb', 'fflate'] },
  { room: 'app/state/hooks', mayImport: ['app/state', 'world', 'protocol'], packages: ['react', 'zustand'] },
  {
    room: 'app/state',
    mayImport: ['app/state/hooks', 'app/state/session', 'protocol', 'read-cluster', 'world', 'simulation/apimachinery'],
    packages: ['zustand'],
  },
  // The `Feature` type describes what a feature adds to every part of the page.
  {
    room: 'app/feature-api',
    mayImport: ['app/i18n'],
    typesOnly: [
      'app',
      'app/state',
      'app/state/session',
      'app/ui',
      'app/guide/document',
      'app/guide/status',
      'app/shell/palette',
      'protocol',
    ],
    packages: ['react'],
  },
  { room: 'app/kit/*', mayImport: [...view, 'diagnosis/signs/images.ts'], packages: [...ui, '@xyflow'] },
  {
    room: 'app/export',
    mayImport: [...view, 'yaml'],
    packages: ['react', 'react-dom', 'gifenc'],
  },
  { room: 'app/search', mayImport: [], packages: ['minisearch', 'stemmer'] },
  { room: 'app/guide/glossary', mayImport: ['app/search', 'app/ui', 'app/i18n'], packages: ui },
  { room: 'app/stage', mayImport: view, packages: [...ui, '@xyflow'] },
  { room: 'app/views/drawing', mayImport: view, packages: [...ui, ...charts] },
  { room: 'app/views/explore', mayImport: view, packages: [...ui, '@xyflow', '@dagrejs/dagre'] },
  { room: 'app/views/app', mayImport: drawnView, packages: [...ui, '@dagrejs/dagre'] },
  // The Capacity view runs the scheduler's plugins on the objects that the page has.
  { room: 'app/views/capacity', mayImport: [...drawnView, 'simulation/cluster'], packages: ui },
  ...Object.entries(borrowedViews).map(([name, others]) => ({
    room: `app/views/${name}`,
    mayImport: [...drawnView, ...others.map((other) => `app/views/${other}`)],
    packages: ui,
  })),
  { room: 'app/views/text', mayImport: [...drawnView, 'app/views'], packages: ui },
  { room: 'app/views/*', mayImport: drawnView, packages: [...ui, ...charts] },
  { room: 'app/views', mayImport: [...view, 'app/views/**'], packages: ui },
  { room: 'app/view-frame', mayImport: [...view, 'app/stage', 'app/views', 'app/views/drawing'], packages: ui },
  {
    room: 'app/shell/rail',
    mayImport: [...view, 'app/guide/**', 'app', 'app/shell/palette/AskResults.tsx'],
    packages: ui,
  },
  {
    room: 'app/shell/palette',
    mayImport: [
      ...view,
      'app/shell/rail',
      'app/shell/cluster-editor',
      'app/shell/column/panes.ts',
      'app/guide/**',
      'app/search',
    ],
    packages: [...ui, 'cmdk'],
  },
  {
    room: 'app/shell/cluster-editor',
    mayImport: [...view, 'app/panels', 'app/panels/editor', 'app/panels/files', 'yaml'],
    packages: [...ui, ...editor],
  },
  {
    room: 'app/panels/*',
    mayImport: [
      ...view,
      'app/guide/glossary',
      'app/panels',
      'diagnosis/signs/',
      'app/panels/terminal',
      'app/export',
      'app/panels/editor',
      'app/panels/files',
      'app/panels/fetch',
      'app/panels/versions',
      'yaml',
    ],
    packages: [...ui, ...editor, ...terminal, ...charts],
  },
  { room: 'app/panels', mayImport: [...view, 'app/panels/*'], packages: [...ui, ...editor] },
  {
    room: 'app/guide/document',
    mayImport: [...view, 'app/guide/glossary'],
    packages: ui,
  },
  {
    room: 'app/guide/status',
    mayImport: [...view, 'app/guide/document', 'diagnosis'],
    packages: [...ui],
  },
  { room: 'app/guide', mayImport: [...view, 'app/guide/**'], packages: ui },
  {
    room: 'app',
    mayImport: ['app/**', 'embed', 'protocol', 'read-cluster', 'world'],
    packages: [...ui, 'workbox-window', 'zod'],
  },
  { room: 'embed', mayImport: [], packages: [] },
  { room: 'manual', mayImport: ['app/search/words.ts'], packages: ['minisearch', 'stemmer'] },
  { room: 'offline', mayImport: [], packages: ['workbox-core', 'workbox-precaching'] },
  // Only main.tsx: it mounts the app and hands it the worker.
  { room: '', mayImport: ['app/**', 'features', 'hosts/worker', 'manual', 'protocol'], packages: ui },
];

/**
 * The folders of simulation/cluster, lowest first, and the other folders there that each may import, types included.
 * The files directly in simulation/cluster are on top: they may import every folder, and no folder may import them.
 */
export const clusterFolders: Readonly<Record<string, readonly string[]>> = {
  behaviors: [],
  policies: ['behaviors'],
  kubectl: ['policies'],
  configuration: [],
  assembly: ['policies', 'kubectl', 'configuration'],
  restore: ['assembly'],
  trace: ['assembly'],
  observe: ['assembly'],
  'node-tools': ['kubectl', 'configuration', 'assembly'],
  minikube: ['kubectl', 'assembly', 'node-tools'],
  terminal: ['policies', 'kubectl', 'assembly', 'trace', 'node-tools', 'minikube'],
  commands: ['behaviors', 'kubectl', 'assembly', 'terminal'],
  copies: ['terminal'],
  queries: ['assembly', 'terminal'],
};

function clusterObjection(from: string, to: string): string | undefined {
  const [importer, imported] = [from, to].map((file) => /^simulation\/cluster\/([^/]+)\//.exec(file)?.[1]);
  // A test may build a whole cluster.
  if (importer === undefined || importer === imported || from.endsWith('.test.ts')) return undefined;
  if (imported !== undefined && clusterFolders[importer]?.includes(imported)) return undefined;
  return `simulation/cluster/${importer} may not import ${imported ? `simulation/cluster/${imported}` : to}`;
}

/** The row that the table has for a file (its path from src/), and the room's own name: `simulation/components/*` and `simulation/components/kubelet`. */
export function roomOf(file: string): { readonly row: Room; readonly name: string } {
  const parts = file.replace(/(\.\w+)*$/, '').split('/');
  const folders = parts.slice(0, -1);
  for (const row of importTable) {
    const pattern = row.room === '' ? [] : row.room.split('/');
    // An outsider may be a single file: its name is the room's. Elsewhere a file beside the folders (a registry) is not one of them.
    const path = row.room === 'simulation/outside/*' ? parts : folders;
    const matches =
      row.room === ''
        ? folders.length === 0
        : pattern.every((part, i) => path[i] !== undefined && (part === '*' || part === path[i]));
    if (matches) return { row, name: path.slice(0, pattern.length).join('/') };
  }
  throw new Error(`src/${file} is in no room of the import table`);
}

/** What stands against `from` importing `to` (both paths from src/), or undefined. */
export function objection(from: string, to: string, typeOnly: boolean): string | undefined {
  if (generic.includes(to)) return undefined;
  const importer = roomOf(from);
  const imported = roomOf(to);
  const [feature, other] = [featureOf(from), featureOf(to)];
  if (feature && other && feature !== other && !dependenciesOf(feature).includes(other))
    return `${feature} doesn't depend on ${other}`;
  if (importer.name === imported.name) return clusterObjection(from, to);
  if (importer.row.mayImport.some((pattern) => namesFile(pattern, to) || covers(pattern, imported))) return undefined;
  if (importer.row.typesOnly?.includes(imported.row.room) === true)
    return typeOnly ? undefined : `${importer.name} may import types only from ${imported.name}`;
  // A feature's test may mount any part of the page around it.
  if (to.startsWith('app/') && importer.row.mayImport.includes(openToFeatures[0]))
    return isTest(from) ? undefined : `${to} isn't listed in open-to-features.ts`;
  return `${importer.name || 'main.tsx'} may not import ${imported.name || 'main.tsx'}`;
}

/** Whether an entry is this file, or a folder that has it. */
export const namesFile = (entry: string, file: string): boolean =>
  entry.endsWith('/') ? file.startsWith(entry) : file === entry;

function covers(pattern: string, imported: { readonly row: Room; readonly name: string }): boolean {
  if (pattern.endsWith('/**'))
    return imported.name === pattern.slice(0, -3) || imported.name.startsWith(pattern.slice(0, -2));
  const wildcard = imported.name.replace(/^features\/[^/]+/, 'features/*');
  return [imported.row.room, imported.name, wildcard].includes(pattern);
}

/** What stands against a file's use of a package, or undefined. */
export function packageObjection(from: string, specifier: string): string | undefined {
  const { row, name } = roomOf(from);
  const allowed = [...row.packages, ...everywhere].some(
    (known) => specifier === known || specifier.startsWith(known.endsWith(':') ? known : `${known}/`),
  );
  return allowed ? undefined : `${name || 'main.tsx'} may not use ${specifier}`;
}
