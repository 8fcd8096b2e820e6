import { memoized } from '../../../protocol/collections.ts';
import type { ContainerContents, Excerpt, ObjectRecord } from '../../../protocol/index.ts';
import type { ConfigReference, ConfigSource, ConfiguredContainer } from '../../../read-cluster/config-sources.ts';
import { createdUs, objectsOf, splitObjectKey } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { config } from '../../kit/attachments/config.ts';
import { isOwnConfig, type World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { decode } from '../drawing/values.ts';
import { contentsOf, mountAt } from '../drawing/contents.ts';
import { endingsOf, type Ending } from './past.ts';
import { containersOf, pickSubject, userPods, volumesOf } from './pods.ts';

/** What a Secret's values are replaced with. No fact has the real ones. */
const HIDDEN = '••••••';
/** Once a key has changed, its masks say which value they stand for. */
const maskOf = (state: Holding['state'], entry: Entry | undefined): string =>
  entry?.change?.from === undefined || state === 'unknown' ? HIDDEN : translate('dataView')(`masked.${state}`);
/** A container with this many recorded variables may have more. */
const MAX_VARIABLES = 64;

export interface Entry {
  readonly name: string;
  /** Undefined if the key was removed. */
  readonly value: string | undefined;
  /** Set if the key has changed. `from` is undefined if it was added. */
  readonly change: { readonly atUs: number; readonly from: string | undefined } | undefined;
}

/** One key as a container has it. A `subPath` file is never updated, and neither is a variable. */
export interface Holding {
  readonly kind: 'variable' | 'file' | 'subPath';
  /** The variable's name or the file's path. */
  readonly name: string;
  /** Undefined if the container doesn't have it, or if that isn't known. */
  readonly value: string | undefined;
  readonly state: 'current' | 'old' | 'unknown';
}

export interface Reader {
  readonly record: ObjectRecord;
  /** Those with an old value first. */
  readonly holdings: readonly Holding[];
}

export interface ConfigFacts {
  readonly key: string;
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  readonly exists: boolean;
  /** The most recently changed first. */
  readonly entries: readonly Entry[];
  /** Those with an old value first, and otherwise oldest first. */
  readonly readers: readonly Reader[];
  readonly isLarge: boolean;
}

type Data = ReadonlyMap<string, string>;

const decoded = memoized(({ resource, object }: ObjectRecord): Data => {
  const entries = (field: string, isEncoded: boolean) =>
    Object.entries((object[field] ?? {}) as Record<string, string>).map(
      ([name, value]) => [name, isEncoded ? decode(value) : value] as const,
    );
  return new Map([...entries('data', resource === 'secrets'), ...entries('binaryData', true)]);
});

const dataOf = (record: ObjectRecord | null | undefined): Data => (record ? decoded(record) : new Map());

/** The last change of each key of an object. */
function changesOf(record: ObjectRecord | undefined, endings: readonly Ending[]) {
  const changes = new Map<string, NonNullable<Entry['change']>>();
  for (const { before, after, atUs } of endings) {
    if (!after || after.object.metadata.uid !== record?.object.metadata.uid) continue;
    const [old, next] = [dataOf(before), dataOf(after)];
    for (const name of [...old.keys(), ...next.keys()])
      if (old.get(name) !== next.get(name)) changes.set(name, { atUs, from: old.get(name) });
  }
  return changes;
}

/** The ConfigMap or Secret that a source refers to. */
function referenceIn(
  pod: ObjectRecord,
  source: ConfigSource = {},
): (ConfigReference & { readonly object: string }) | undefined {
  const [field, reference] = Object.entries(source).find(([name]) => /^(configMap|secret)/.test(name)) ?? [];
  if (!field || !reference) return undefined;
  const resource = field.startsWith('secret') ? 'secrets' : 'configmaps';
  return {
    ...reference,
    object: `${resource}/${pod.object.metadata.namespace}/${reference.secretName ?? reference.name}`,
  };
}

/** Where a container has a key. `held` is null if it doesn't have it, and undefined if that isn't known. */
interface Place extends Pick<Holding, 'kind' | 'name'> {
  readonly key: string;
  readonly held: Excerpt | null | undefined;
}

interface Subject {
  readonly world: World;
  readonly key: string;
  /** Its keys, including those that were removed. */
  readonly names: readonly string[];
}

/** Later sources override earlier ones, and `env` overrides them all. */
function variablesOf(
  { world, key, names }: Subject,
  pod: ObjectRecord,
  container: ConfiguredContainer,
  contents?: ContainerContents,
): Place[] {
  const keys = new Map<string, string | undefined>();
  for (const source of container.envFrom ?? []) {
    const object = referenceIn(pod, source)?.object ?? '';
    for (const name of object === key ? names : dataOf(world.object(object)).keys())
      keys.set((source.prefix ?? '') + name, object === key ? name : undefined);
  }
  for (const { name, valueFrom } of container.env ?? []) {
    const reference = referenceIn(pod, valueFrom);
    keys.set(name, reference?.object === key ? reference.key : undefined);
  }
  const absent = contents && contents.env.length < MAX_VARIABLES ? null : undefined;
  return [...keys].flatMap(([name, from]) =>
    from === undefined
      ? []
      : { kind: 'variable', name, key: from, held: contents?.env.find((one) => one.name === name) ?? absent },
  );
}

function filesOf(
  { key, names }: Subject,
  pod: ObjectRecord,
  container: ConfiguredContainer,
  contents?: ContainerContents,
): Place[] {
  return (container.volumeMounts ?? []).flatMap(({ name, mountPath, subPath = '', subPathExpr }) => {
    const volume = volumesOf(pod).find((one) => one.name === name);
    const mount = subPathExpr ? undefined : mountAt(contents, mountPath);
    const items = (volume?.projected?.sources ?? [volume])
      .map((source) => referenceIn(pod, source))
      .flatMap((reference) =>
        reference?.object === key ? (reference.items ?? names.map((one) => ({ key: one, path: one }))) : [],
      );
    return items
      .filter(({ path }) => subPath === '' || `${path}/`.startsWith(`${subPath}/`))
      .map((item): Place => {
        const file = subPath === '' ? item.path : item.path.slice(subPath.length + 1);
        const held = mount?.files.find((one) => one.name === file) ?? (mount?.hasMore === false ? null : undefined);
        const path = file === '' ? mountPath : `${mountPath.replace(/\/$/, '')}/${file}`;
        return { kind: subPath === '' ? 'file' : 'subPath', name: path, key: item.key, held };
      });
  });
}

const isCopyOf = (held: Excerpt | null, value: string | undefined): boolean =>
  held === null ? value === undefined : value?.length === held.length && value.startsWith(held.text);

/** Only the start of a long value is recorded, which may not tell its versions apart. */
function stateOf({ held }: Place, entry: Entry | undefined): Holding['state'] {
  if (held === undefined || !entry) return 'unknown';
  if (!isCopyOf(held, entry.value)) return 'old';
  return entry.change && held && isCopyOf(held, entry.change.from) ? 'unknown' : 'current';
}

export const isOld = ({ state }: Holding): boolean => state === 'old';

function readerOf(subject: Subject, entries: readonly Entry[], record: ObjectRecord): Reader {
  const contents = contentsOf(subject.world, record);
  const holdings = containersOf(record)
    .flatMap((container) =>
      [variablesOf, filesOf].flatMap((find) => find(subject, record, container, contents.get(container.name))),
    )
    .map((place): Holding => {
      const entry = entries.find(({ name }) => name === place.key);
      const state = stateOf(place, entry);
      const value = place.held && subject.key.startsWith('secrets/') ? maskOf(state, entry) : place.held?.text;
      return { kind: place.kind, name: place.name, value, state };
    })
    .filter(({ value, state }) => value !== undefined || state !== 'current');
  return { record, holdings: holdings.sort((a, b) => Number(isOld(b)) - Number(isOld(a))) };
}

const usedBy = (world: World, pod: ObjectRecord): readonly string[] => config.find(pod.object, world);

/** The user's ConfigMaps and Secrets, and those that pods refer to in vain. */
export function configKeys(world: World): string[] {
  const own = ['configmaps', 'secrets']
    .flatMap((resource) => world.byResource.keys(resource))
    .filter(isOwnConfig)
    .filter(world.filter.shows);
  return [...new Set([...own, ...userPods(world).flatMap((pod) => usedBy(world, pod))])];
}

/** Prefers one that a Pending pod lacks, then the one that changed last, and one that is used over one that isn't. */
function subjectOf(snapshot: Snapshot, endings: readonly Ending[]): string | undefined {
  const { world, subjects } = snapshot;
  const pods = userPods(world);
  const used = new Set(pods.flatMap((pod) => usedBy(world, pod)));
  const awaited = pods
    .filter(({ object }) => object['status']?.phase === 'Pending')
    .flatMap((pod) => usedBy(world, pod));
  const changed = new Map(endings.map(({ key, atUs }) => [key, atUs]));
  const score = (key: string): number => {
    const record = world.object(key);
    if (!record) return awaited.includes(key) ? Infinity : -Infinity;
    const isWanted = used.has(key) || subjects.includes(key);
    return changed.get(key) ?? (isWanted ? createdUs(record) : -1);
  };
  const named = subjects.filter((key) => /^(configmaps|secrets)\//.test(key) && !key.endsWith('/kube-root-ca.crt'));
  const keys = [...new Set([...configKeys(world), ...named])];
  return pickSubject(world, keys, subjects.length > 0 ? subjects : snapshot.changed, {
    usedBy: (pod) => usedBy(world, pod),
    score,
  });
}

/** Returns undefined if the user has no ConfigMap or Secret. */
export function configFacts(snapshot: Snapshot): ConfigFacts | undefined {
  const { world } = snapshot;
  const endings = endingsOf(snapshot);
  const key = subjectOf(snapshot, endings);
  if (key === undefined) return undefined;
  const record = world.object(key);
  const [data, changes] = [dataOf(record), changesOf(record, endings)];
  const entries = [...new Set([...data.keys(), ...changes.keys()])]
    .map((name) => ({ name, value: data.get(name), change: changes.get(name) }))
    .sort((a, b) => (b.change?.atUs ?? 0) - (a.change?.atUs ?? 0));
  const subject = { world, key, names: entries.map(({ name }) => name) };
  const readers = objectsOf(world, 'pods')
    .filter((pod) => usedBy(world, pod).includes(key))
    .sort((a, b) => createdUs(a) - createdUs(b))
    .map((pod) => readerOf(subject, entries, pod))
    .sort((a, b) => Number(b.holdings.some(isOld)) - Number(a.holdings.some(isOld)));
  const isSecret = key.startsWith('secrets/');
  const shown = (value: string | undefined, mask: string) => (isSecret && value !== undefined ? mask : value);
  return {
    key,
    kind: isSecret ? 'Secret' : 'ConfigMap',
    name: splitObjectKey(key).name,
    exists: record !== undefined,
    entries: entries.map((entry) => ({
      name: entry.name,
      value: shown(entry.value, maskOf('current', entry)),
      change: entry.change && { ...entry.change, from: shown(entry.change.from, maskOf('old', entry)) },
    })),
    readers,
    isLarge: snapshot.largeCluster.exists,
  };
}
