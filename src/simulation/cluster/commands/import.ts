import type { CommandResult } from '../../../protocol/commands/commands.ts';
import type { ImportProblem } from '../../../protocol/commands/import.ts';
import { toYaml } from '../../../yaml/index.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import { parseApiVersion } from '../../apimachinery/group.ts';
import { controllerOf, type KubeObject } from '../../apimachinery/meta.ts';
import { isAlreadyExists } from '../../apimachinery/status.ts';
import { type Client, isFailure, type Resource, type ResourceClient } from '../../client-go/index.ts';
import {
  HASH_LABEL,
  newRevision,
  POD_REVISION_LABEL,
} from '../../components/kube-controller-manager/history/revision.ts';
import { isPodReady, type PodObject } from '../../components/kube-controller-manager/pod-state.ts';
import type { Process } from '../../engine/index.ts';
import { findLaterKind } from '../../kinds/later-kind-names.ts';
import { MANIFEST_DIRECTORY, machineFiles } from '../../linux/index.ts';
import { Disks } from '../../outside/storage/disks.ts';
import { driverOf } from '../../outside/storage/drivers.ts';
import type { Assembly } from '../assembly/assembly.ts';
import { builtInKind, isKind, keyOf, nameOf, noMatchMessage, POD_OWNERS } from './import-objects.ts';

const SECOND_US = 1_000_000;
/** Pods start in the order of their original start times, over at most this many seconds. */
const MAX_START_SECONDS = 20;
const MAX_ADOPTION_SECONDS = 120;
/** With more machines than this, including those that aren't nodes, Services are created after the pods are Ready. */
const MAX_MACHINES_FOR_EARLY_SERVICES = 12;
const POD_ROUND_US = 8 * SECOND_US;
const MAX_POD_ROUNDS = 30;
const GIB = 1_073_741_824;

/** Applied after the running pods exist, because they may be older than the rule. */
const RULES = ['LimitRange', 'ResourceQuota'];
const WORKLOADS = ['Pod', 'Deployment', 'Job', 'CronJob', ...POD_OWNERS];
/** Controllers that can only adopt their own pods, because they also match a hash, a UID or a name. */
const FIRST_OWNERS = ['ReplicaSet', 'StatefulSet', 'Job'];
/** Created last, because they only act on the rest. */
const LAST = [
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
];

/**
 * Runs an `import` command. Everything goes through the API server, in an order that starts no rollout: running pods
 * are created first, on their nodes and without an owner, and their controllers adopt them. Prints the refused objects
 * as a JSON array of `ImportProblem`.
 */
export function* createObjects(
  client: Client,
  { hosts, registry }: Assembly,
  manifest: string,
): Process<CommandResult> {
  const objects = parse(manifest);
  if (!objects) return { exitCode: 1, stdout: '[]', stderr: 'manifest: must be a JSON array of objects', problems: [] };
  const creator = new Creator(
    client,
    objects.filter((object) => !isMirrorPod(object)),
  );
  const disks = new Disks(registry.machine);
  for (const { spec } of creator.ofKind('PersistentVolume')) {
    const driver = driverOf(spec?.csi?.driver);
    if (driver) disks.create(driver, spec.csi.volumeHandle, spec.csi.volumeHandle, GIB);
  }
  yield* creator.createDependencies();
  for (const pod of objects.filter(isMirrorPod)) writeStaticPod(pod, hosts);
  yield* creator.createRunningPods();
  yield* creator.createWorkloads(hosts.size > MAX_MACHINES_FOR_EARLY_SERVICES);
  const { refused } = creator;
  return { exitCode: refused.length > 0 ? 1 : 0, stdout: JSON.stringify(refused), stderr: '', problems: [] };
}

/** A session file can hold any text here. */
function parse(manifest: string): KubeObject[] | undefined {
  const isObject = (value: Partial<KubeObject> | null): boolean =>
    typeof value?.apiVersion === 'string' &&
    typeof value.kind === 'string' &&
    typeof (value.metadata?.name ?? value.metadata?.generateName) === 'string' &&
    typeof (value.metadata?.namespace ?? '') === 'string' &&
    (value.metadata?.ownerReferences ?? []).every(
      ({ apiVersion, kind }) => typeof apiVersion === 'string' && typeof kind === 'string',
    );
  try {
    const objects = JSON.parse(manifest) as KubeObject[];
    return objects.every(isObject) ? objects : undefined;
  } catch {
    return undefined;
  }
}

const isMirrorPod = (object: KubeObject): boolean => isKind(object, 'Pod') && controllerOf(object)?.kind === 'Node';

/** The kubelet creates a mirror pod from a file on its node, and adds the node's name to the pod's. */
function writeStaticPod({ apiVersion, kind, metadata, spec }: KubeObject, hosts: Assembly['hosts']): void {
  const { ownerReferences: _, name: fullName = '', ...rest } = metadata;
  const machine = hosts.get(spec?.nodeName)?.machine;
  if (!machine) return;
  const name = fullName.endsWith(`-${machine.name}`) ? fullName.slice(0, -machine.name.length - 1) : fullName;
  const text = toYaml({ apiVersion, kind, metadata: { ...rest, name }, spec });
  machineFiles(machine).set(`${MANIFEST_DIRECTORY.slice(1)}/${name.replaceAll('/', '-')}.yaml`, text);
}

const isRunning = (object: KubeObject): boolean =>
  isKind(object, 'Pod') && object.spec?.nodeName !== undefined && Boolean(object.status);

class Creator {
  readonly refused: ImportProblem[] = [];
  private readonly client: Client;
  private readonly objects: readonly KubeObject[];
  /** The UIDs of custom resources, by `keyOf`. */
  private readonly uids = new Map<string, string>();
  /** The pods that wait for one of `FIRST_OWNERS` to adopt them, by UID. */
  private readonly orphans = new Set<string>();
  /** The revision label for the pods of each StatefulSet and DaemonSet, by `keyOf`. */
  private readonly revisions = new Map<string, string>();

  constructor(client: Client, objects: readonly KubeObject[]) {
    this.client = client;
    this.objects = objects;
  }

  ofKind(...kinds: readonly string[]): KubeObject[] {
    return kinds.flatMap((kind) => this.objects.filter((object) => isKind(object, kind)));
  }

  *createDependencies(): Process<void> {
    const later = ['Namespace', 'Node', 'Service', ...RULES, ...WORKLOADS, ...LAST];
    const namespaces = this.ofKind('Namespace');
    yield* this.createAll(namespaces.map((one) => ({ ...one, metadata: { name: one.metadata.name } })));
    for (const node of this.ofKind('Node')) yield* this.patch(node, { metadata: node.metadata, spec: node.spec });
    yield* this.createAll(this.objects.filter((object) => builtInKind(object) && !isKind(object, ...later)));
    // Admission needs each namespace's default ServiceAccount, and definitions must be established.
    yield SECOND_US + namespaces.length * 100_000;
    for (const object of this.objects.filter((one) => !builtInKind(one))) {
      const uid = (yield* this.create(object))?.metadata.uid;
      if (uid) this.uids.set(keyOf(nameOf(object)), uid);
    }
  }

  /** The order of start times decides which pods the scheduler preempts. They have a resolution of one second. */
  *createRunningPods(): Process<void> {
    const pods = this.objects.filter(isRunning);
    if (pods.length === 0) return;
    for (const set of this.ofKind('StatefulSet', 'DaemonSet')) yield* this.findRevision(set);
    const times = [...new Set(pods.map(({ status }) => String(status.startTime)))].sort(compareStrings);
    const seconds = Math.min(times.length, MAX_START_SECONDS);
    const secondOf = new Map(times.map((time, index) => [time, Math.floor((index * seconds) / times.length)]));
    for (let second = 0; second < seconds; second++) {
      yield SECOND_US - (this.client.actor.engine.nowUs % SECOND_US);
      for (const pod of pods) if (secondOf.get(String(pod.status.startTime)) === second) yield* this.createPod(pod);
    }
  }

  /** Every node gets each change of an EndpointSlice, so a large cluster gets its Services when the pods are Ready. */
  *createWorkloads(delaysServices: boolean): Process<void> {
    for (const one of this.ofKind('Namespace')) yield* this.patch(one, { metadata: one.metadata });
    yield* this.createAll(this.ofKind(...(delaysServices ? [] : ['Service']), ...RULES));
    // Each controller must have seen the pods before it sees their owner.
    yield SECOND_US;
    yield* this.createAll(this.ofKind(...FIRST_OWNERS));
    // The other controllers would adopt any pod without an owner that their selectors match.
    yield* this.waitForAdoption();
    yield* this.createAll(this.ofKind('DaemonSet', 'ReplicationController', 'Deployment', 'CronJob'));
    for (const pod of this.ofKind('Pod')) if (!isRunning(pod)) yield* this.createPod(pod);
    if (delaysServices) yield* this.waitForPods();
    yield* this.createAll(this.ofKind(...(delaysServices ? ['Service'] : []), ...LAST));
  }

  /** Returns when the number of pods and of Ready pods has stopped changing. */
  private *waitForPods(): Process<void> {
    const pods = this.resourceOf({ apiVersion: 'v1', kind: 'Pod' })!;
    let before = '';
    for (let round = 0; round < MAX_POD_ROUNDS; round++) {
      yield POD_ROUND_US;
      const list = yield* pods.list('');
      if (isFailure(list)) return;
      const counts = `${list.items.length} ${(list.items as PodObject[]).filter(isPodReady).length}`;
      if (counts === before) return;
      before = counts;
    }
  }

  /** The simulated controllers hash templates differently, so pods with their original label would be replaced. */
  private *findRevision(set: KubeObject): Process<void> {
    const defaulted = yield* this.resourceOf(set)!.create(set, { query: { dryRun: ['All'] } });
    if (isFailure(defaulted)) return;
    const { name, labels } = newRevision(defaulted, 1, undefined).metadata;
    this.revisions.set(keyOf(nameOf(set)), set.kind === 'StatefulSet' ? name! : labels![HASH_LABEL]);
  }

  private *createPod({ status: _, ...pod }: KubeObject): Process<void> {
    const { ownerReferences: _owners, ...metadata } = pod.metadata;
    const owner = controllerOf(pod as KubeObject);
    const key = owner ? keyOf({ ...owner, namespace: metadata.namespace }) : '';
    const revision = this.revisions.get(key);
    if (revision) metadata.labels = { ...metadata.labels, [POD_REVISION_LABEL]: revision };
    // The garbage collector ignores an owner whose kind it doesn't know, and deletes the pod if a known owner is missing.
    const isUnknown = owner && !builtInKind(owner) && !this.definitionOf(owner);
    const uid = isUnknown ? owner.uid : this.uids.get(key);
    const ownerReferences = uid ? [{ ...owner!, uid }] : undefined;
    const created = yield* this.create({ ...pod, metadata: { ...metadata, ownerReferences } } as KubeObject);
    if (created && owner && isKind(owner, ...FIRST_OWNERS)) this.orphans.add(created.metadata.uid!);
  }

  private *waitForAdoption(): Process<void> {
    const pods = this.resourceOf({ apiVersion: 'v1', kind: 'Pod' })!;
    let before = Infinity;
    for (let second = 0; second < MAX_ADOPTION_SECONDS && this.orphans.size > 0; second++) {
      yield SECOND_US;
      const list = yield* pods.list('');
      if (isFailure(list)) return;
      const waiting = list.items.filter((pod) => this.orphans.has(pod.metadata.uid!) && !controllerOf(pod)).length;
      if (waiting === 0 || waiting === before) return;
      before = waiting;
    }
  }

  private *createAll(objects: readonly KubeObject[]): Process<void> {
    for (const object of objects) yield* this.create(object);
  }

  /** An object that the cluster already has, such as a default ServiceAccount, is kept. */
  private *create(object: KubeObject): Process<KubeObject | undefined> {
    const resource = this.resourceOf(object);
    if (!resource) return this.refuse(object, noMatchMessage(object));
    const reply = yield* resource.create(object, {
      query: { fieldManager: 'kubectl-create', fieldValidation: 'Ignore' },
    });
    if (!isFailure(reply)) return reply;
    return isAlreadyExists(reply) ? undefined : this.refuse(object, reply.message ?? '');
  }

  private *patch(object: KubeObject, body: object): Process<void> {
    const reply = yield* this.resourceOf(object)!.patch(
      '',
      object.metadata.name ?? '',
      'application/merge-patch+json',
      body,
    );
    const isReported = this.refused.some((one) => keyOf(one.object!) === keyOf(nameOf(object)));
    if (isFailure(reply) && !isReported) this.refuse(object, reply.message ?? '');
  }

  private refuse(object: KubeObject, message: string): undefined {
    this.refused.push({ object: nameOf(object), message });
    return undefined;
  }

  private definitionOf({ apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>): KubeObject | undefined {
    const { group } = parseApiVersion(apiVersion);
    return this.ofKind('CustomResourceDefinition').find(
      ({ spec }) => spec?.group === group && spec.names?.kind === kind,
    );
  }

  private resourceOf(type: Pick<KubeObject, 'apiVersion' | 'kind'>): ResourceClient<KubeObject> | undefined {
    const kind = builtInKind(type) ?? findLaterKind(this.client.actor.release, type.apiVersion, type.kind);
    const { names, scope } = kind ? { names: undefined, scope: undefined } : (this.definitionOf(type)?.spec ?? {});
    const resource: Resource = {
      ...parseApiVersion(type.apiVersion),
      resource: kind?.resource ?? names?.plural,
      namespaced: kind?.namespaced ?? scope === 'Namespaced',
    };
    return typeof resource.resource === 'string' ? this.client.resource(resource) : undefined;
  }
}
