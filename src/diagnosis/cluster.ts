import { groupBy, memoized } from '../protocol/collections.ts';
import type { ObjectName } from '../protocol/commands/import.ts';
import type { ContainerReading, Reading, TrafficStreamInspection } from '../protocol/index.ts';
import type { Warning } from '../read-cluster/not-ready.ts';
import { LAST_APPLIED } from '../read-cluster/objects.ts';
import { controllerOf } from '../read-cluster/owners.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import { recordingOf } from '../world/recording.ts';
import { keyOfName, type Mistake, objectsIn } from './model.ts';
import { isSimilar } from './names.ts';
import { nameOf } from './sides.ts';
import { type Moment, warningsAt } from './signs/signs.ts';
import type { Objects } from './spec/variables.ts';

export const SYSTEM_NAMESPACE = /^(kube-system|kube-flannel|ingress-nginx|nginx-gateway|local-path-storage)$/;
const CREATES_NO_PODS = /Monitor|Rule|Secret|Certificate|Issuer|Policy|Route|Gateway|VirtualService|Config|Scale/;

export interface Stream extends Pick<TrafficStreamInspection, 'service' | 'port' | 'host' | 'path' | 'via'> {
  /** How many of its recent requests fail. */
  readonly fails?: 'all' | 'some' | undefined;
}

type Counts = Pick<TrafficStreamInspection, 'answered' | 'failed' | 'refused' | 'lost'>;

export const failuresIn = ({ failed, refused, lost }: Counts): number => failed + refused + lost;

export const withFailures = (stream: Stream, counts: Counts): Stream => ({
  ...stream,
  fails: failuresIn(counts) === 0 ? undefined : counts.answered === 0 ? 'all' : 'some',
});

/** What the rules look at: the page's cluster, a headless one, or objects that haven't run. */
export interface ClusterSource {
  /** The objects of a kind, such as `Pod`. */
  readonly list: (kind: string) => readonly KubeObject[];
  /** Set if the objects have run. */
  readonly run?: Moment;
  /** Where users send requests. */
  readonly streams?: readonly Stream[];
  /** Set if the cluster came from files, which may rely on things that only their real cluster has. */
  readonly files?:
    | {
        readonly added?: readonly ObjectName[];
        /** What the files were meant to create, and didn't. */
        readonly rejected?: readonly ObjectName[];
        /** Custom resources, whose operators would create pods and Services in a real cluster. */
        readonly custom?: readonly ObjectName[];
        /** The mistakes that only the files show, such as a rejected object. */
        readonly mistakes?: (cluster: Cluster) => readonly Mistake[];
        readonly hasInventedNodes?: boolean;
        /** A copy of a running cluster has only stand-ins and lacks objects, so nothing is suspected in it. */
        readonly isCopy?: boolean;
      }
    | undefined;
  /** Whether settings include Secret values. The mistakes may then quote them, so they must not be shown as they are. */
  readonly readsSecrets?: boolean;
}

export const resourceOf = (kind: string): string =>
  `${kind
    .toLowerCase()
    .replace(/(?<=[^aeiou])y$/, 'ie')
    .replace(/ss$/, 'sse')
    .replace(/^endpoints$/, 'endpoint')}s`;

/** The key that the page and the readings use, such as `pods/default/web`. */
export const objectKeyOf = ({ kind, namespace, name }: ObjectName): string =>
  [resourceOf(kind), ...(namespace ? [namespace] : []), name].join('/');
export const keyOfObject = (object: KubeObject): string => objectKeyOf(nameOf(object));
export const keysOf = (mistake: Mistake): string[] => objectsIn(mistake).map(objectKeyOf);

const readingsIn = memoized(({ source }: Cluster) =>
  groupBy((source.run?.world.tables.readings.values() ?? []) as Iterable<Reading>, ({ about }) => about),
);
const childrenIn = memoized((cluster: Cluster) =>
  groupBy(cluster.ofKind('ReplicaSet', 'Job', 'Pod'), (one) => controllerOf(one)?.uid),
);

const idOf = memoized((object: KubeObject) => keyOfName(nameOf(object)));

function isUsers({ kind, metadata: { name = '', namespace = '', uid, annotations, labels } }: KubeObject): boolean {
  if (labels?.['kubernetes.io/bootstrapping'] || /^(kube-root-ca\.crt|kubernetes|(system|kubeadm):.*)$/.test(name))
    return false;
  if (kind === 'ServiceAccount' && name === 'default') return false;
  return (
    !uid ||
    (namespace === 'kube-system'
      ? annotations?.[LAST_APPLIED] !== undefined
      : !SYSTEM_NAMESPACE.test(namespace || name))
  );
}

interface KindIndex {
  readonly all: readonly KubeObject[];
  readonly own: readonly KubeObject[];
  readonly byKey: ReadonlyMap<string, KubeObject>;
}

/** A source at one moment, with indexes. */
export class Cluster implements Objects {
  readonly source: ClusterSource;
  private readonly kinds = new Map<string, KindIndex>();

  constructor(source: ClusterSource) {
    this.source = source;
  }

  private index(kind: string): KindIndex {
    if (!this.kinds.has(kind)) {
      const all = this.source.list(kind).filter(({ metadata }) => !metadata.deletionTimestamp);
      all.sort((a, b) => (idOf(a) < idOf(b) ? -1 : 1));
      this.kinds.set(kind, {
        all,
        own: all.filter((one) => isUsers(one) && !this.isAdded(nameOf(one))),
        byKey: new Map(all.map((one) => [idOf(one), one])),
      });
    }
    return this.kinds.get(kind)!;
  }

  get(kind: string, namespace: string | undefined, name: string): KubeObject | undefined {
    return this.index(kind).byKey.get(keyOfName({ kind, namespace, name }));
  }

  /** Sorted by name within each kind, and without what is being deleted. */
  ofKind(...kinds: readonly string[]): readonly KubeObject[] {
    return kinds.length === 1 ? this.index(kinds[0]).all : kinds.flatMap((kind) => this.ofKind(kind));
  }

  /** What the user wrote, without what the cluster or an import supplied. */
  own(...kinds: readonly string[]): readonly KubeObject[] {
    return kinds.length === 1 ? this.index(kinds[0]).own : kinds.flatMap((kind) => this.own(kind));
  }

  /** The user's objects in another object's namespace. */
  beside({ metadata: { namespace } }: KubeObject, kind: string): KubeObject[] {
    return this.own(kind).filter(({ metadata }) => metadata.namespace === namespace);
  }

  isAdded(name: ObjectName): boolean {
    return (
      this.source.files?.added?.some((one) => one.name === name.name && keyOfName(one) === keyOfName(name)) ?? false
    );
  }

  /** The rejected objects of these kinds that the cluster still lacks. */
  rejected(...kinds: readonly string[]): ObjectName[] {
    return (this.source.files?.rejected ?? []).filter(
      ({ kind, namespace, name }) => kinds.includes(kind) && !this.get(kind, namespace, name),
    );
  }

  /** Whether an operator may supply the Service with this name, or its pods. Without a name, whether it may supply any. */
  isOperated(name?: string): boolean {
    const owners = this.source.files?.custom?.filter(({ kind }) => !CREATES_NO_PODS.test(kind)) ?? [];
    return owners.some((one) => name === undefined || isSimilar(name, one.name));
  }

  childrenOf({ metadata: { uid = '' } }: KubeObject): readonly KubeObject[] {
    return childrenIn(this).get(uid) ?? [];
  }

  /** Newest first. */
  warningsOf({ metadata: { uid = '' } }: KubeObject): readonly Warning[] {
    return (this.source.run && warningsAt(this.source.run).get(uid)) ?? [];
  }

  /** A container's readings so far, oldest first. Between two restarts, the current one says little. */
  historyOf(pod: KubeObject, container: string): readonly ContainerReading[] {
    const [{ run }, key] = [this.source, `${keyOfObject(pod)}/${container}`];
    return run ? recordingOf(run.world).readings(key, pod.metadata.uid, run.atUs) : [];
  }

  readingsOf<Type extends Reading['type']>(pod: KubeObject, type: Type): Extract<Reading, { type: Type }>[] {
    const all = readingsIn(this).get(keyOfObject(pod)) ?? [];
    return all.filter((one): one is Extract<Reading, { type: Type }> => one.type === type);
  }
}
