import type { ObjectRecord } from '../../../protocol/index.ts';
import { createdUs, keyOf, objectsOf } from '../../../read-cluster/objects.ts';
import { lineageOf, workloadKeyOf } from '../../../read-cluster/owners.ts';
import type { World } from '../../state/index.ts';
import { recordingOf } from '../../../world/recording.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { listAt, releasesIn, revisionIn, textAt, type LocalChart, type Release, type Revision } from './releases.ts';
import { chainOf, type Chain } from './values.ts';

/** A workload's field that differs from the latest revision's manifest. */
export type Drift = Readonly<Record<'workload' | 'field' | 'live' | 'wanted', string>>;

export interface HelmFacts extends Chain {
  readonly world: World;
  readonly name: string;
  readonly namespace: string;
  /** The command that installs the chart, if it has no release. */
  readonly install?: string;
  readonly history: readonly Revision[];
  /** The revision whose values are followed. */
  readonly selected: Revision;
  readonly pods: readonly ObjectRecord[];
  /** Pods from before the latest revision that have been deleted since. */
  readonly removed: readonly ObjectRecord[];
  readonly drift: readonly Drift[];
}

const MAX_REMOVED = 4;

/** The release that a subject belongs to, or else the last changed one. */
export function subjectRelease({ world, subjects }: Snapshot): Release | undefined {
  const releases = releasesIn(world);
  const releaseOf = (key: string): Release | undefined => {
    const record = world.object(key);
    const annotations = record && world.object(workloadKeyOf(world, record))?.object.metadata.annotations;
    const [owner, space] = ['name', 'namespace'].map((field) => annotations?.[`meta.helm.sh/release-${field}`]);
    return releases.find(
      ({ name, namespace, secrets }) => secrets.map(keyOf).includes(key) || (name === owner && namespace === space),
    );
  };
  return subjects.map(releaseOf).find(Boolean) ?? releases[0];
}

/** A manifest's workloads and bare pods, by their keys. */
const workloadsIn = ({ manifest }: Revision, namespace: string): [string, unknown][] =>
  manifest.flatMap(({ object }) => {
    const [kind, name] = [textAt(object, 'kind'), textAt(object, 'metadata.name')];
    const key = `${kind.toLowerCase()}s/${textAt(object, 'metadata.namespace') || namespace}/${name}`;
    return /^(Pod|Deployment|(Replica|Stateful|Daemon)Set|(Cron)?Job)$/.test(kind) ? [[key, object]] : [];
  });

function driftOf(wanted: unknown, live: unknown): Drift[] {
  const workload = textAt(wanted, 'metadata.name');
  const containersOf = (object: unknown): readonly unknown[] => listAt(object, 'spec.template.spec.containers');
  const images = containersOf(wanted).map((container) => {
    const same = containersOf(live).find((one) => textAt(one, 'name') === textAt(container, 'name'));
    return { workload, field: 'image', wanted: textAt(container, 'image'), live: textAt(same, 'image') };
  });
  return [
    { workload, field: 'replicas', wanted: textAt(wanted, 'spec.replicas'), live: textAt(live, 'spec.replicas') },
    ...images,
  ].filter((one) => one.wanted !== '' && one.live !== '' && one.wanted !== one.live);
}

const chains = new WeakMap<Revision, { readonly history: readonly Revision[]; readonly chain: Chain }>();

/** The view is redrawn many times a second, and a large chart has thousands of values. */
function cachedChain(revision: Revision, history: readonly Revision[]): Chain {
  const before = chains.get(revision)?.history;
  if (before?.length !== history.length || before.some((one, at) => one !== history[at]))
    chains.set(revision, { history, chain: chainOf(revision, history) });
  return chains.get(revision)!.chain;
}

export function releaseFacts({ world, atUs }: Snapshot, release: Release, number?: number): HelmFacts {
  const { name, namespace, secrets } = release;
  const history = secrets.map((secret) => revisionIn(secret)!);
  const latest = history.at(-1)!;
  const selected = history.find((one) => one.number === number) ?? latest;
  const workloads = new Map(history.flatMap((one) => workloadsIn(one, namespace)));
  const pods = objectsOf(world, 'pods')
    .filter((pod) => lineageOf(world, pod).some((key) => workloads.has(key)))
    .sort((a, b) => createdUs(a) - createdUs(b));
  const sinceUs = createdUs(secrets.at(-1)!);
  const ended = [...workloads.keys()]
    .flatMap((key) => recordingOf(world).lives(key, atUs))
    .filter(
      ({ key, versions }) => !world.object(key) && versions[0]!.atUs < sinceUs && versions.at(-1)!.atUs >= sinceUs,
    );
  const removed = [
    ...new Map(ended.map(({ key, versions }) => [key, versions.findLast((one) => one.record)!.record!])).values(),
  ];
  const drift = /^(deployed|failed)$/.test(latest.status)
    ? workloadsIn(latest, namespace).flatMap(([key, object]) => driftOf(object, world.object(key)?.object))
    : [];
  const chain = cachedChain(selected, history);
  return { ...chain, world, name, namespace, history, selected, pods, removed: removed.slice(-MAX_REMOVED), drift };
}

export function chartFacts({ world }: Snapshot, { name, folder, revision }: LocalChart): HelmFacts {
  const nothing = { namespace: '', history: [], pods: [], removed: [], drift: [] };
  const install = `helm install ${name} ${folder}`;
  return { ...cachedChain(revision, []), ...nothing, world, name, install, selected: revision };
}
