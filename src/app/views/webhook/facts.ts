import { inspectionOf, type ObjectRecord, type WebhookRequest } from '../../../protocol/index.ts';
import { ownerKeyOf } from '../../../read-cluster/owners.ts';
import { isActive } from '../../../read-cluster/pods.ts';
import { type Selector, selects } from '../../../read-cluster/selectors.ts';
import { templateOf } from '../../../read-cluster/workloads.ts';
import type { World } from '../../state/index.ts';
import { isInKubeSystem, isReady, keyOf, objectsOf, splitObjectKey } from '../../../read-cluster/objects.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

interface Rule extends Partial<Record<'apiGroups' | 'apiVersions' | 'operations' | 'resources', readonly string[]>> {
  readonly scope?: string;
}

interface WebhookSpec {
  readonly name: string;
  readonly clientConfig: {
    readonly url?: string;
    readonly service?: { readonly namespace: string; readonly name: string };
  };
  readonly rules?: readonly Rule[];
  readonly namespaceSelector?: Selector;
  readonly objectSelector?: Selector;
  readonly matchConditions?: readonly { readonly name: string }[];
  readonly failurePolicy?: string;
  readonly timeoutSeconds?: number;
}

export interface Webhook {
  /** As in `WebhookRequest.webhook`. */
  readonly id: string;
  /** The key of its configuration. */
  readonly key: string;
  readonly stage: 'mutating' | 'validating';
  readonly spec: WebhookSpec;
  /** The key of its Service, which may not exist. Undefined if it has a URL. */
  readonly service: string | undefined;
}

/** A workload or a client whose requests match the webhook's rules. */
export interface Sender {
  readonly id: string;
  /** A ReplicaSet has its Deployment's name, unless that has several. */
  readonly name: string;
  readonly workload: ObjectRecord | undefined;
  readonly pods: readonly ObjectRecord[];
  /** How many pods it should have, if it keeps a number of them running. */
  readonly wanted: number | undefined;
  /** Whether its pods are the webhook's. */
  readonly isOwn: boolean;
  readonly request: WebhookRequest | undefined;
}

export interface WebhookFacts {
  readonly webhook: Webhook;
  /** Most important first. */
  readonly senders: readonly Sender[];
  readonly lastCall: WebhookRequest | undefined;
  /** The pods that its Service selects, Ready ones first. */
  readonly pods: readonly ObjectRecord[];
  readonly missingPods: number;
  /** Ready endpoints. Undefined without a Service. */
  readonly endpoints: number | undefined;
  /** It has no endpoint, and a pod that would be one was refused for that reason. */
  readonly isDeadlocked: boolean;
}

const POD_OWNERS = ['replicasets', 'statefulsets', 'daemonsets'];

export const webhooksOf = (world: World): Webhook[] =>
  (['mutating', 'validating'] as const).flatMap((stage) =>
    world.byResource.keys(`${stage}webhookconfigurations`).flatMap((key) =>
      ((world.object(key)!.object['webhooks'] ?? []) as readonly WebhookSpec[]).map((spec) => {
        const { service } = spec.clientConfig;
        return {
          id: `${key}/${spec.name}`,
          key,
          stage,
          spec,
          service: service && `services/${service.namespace}/${service.name}`,
        };
      }),
    ),
  );

/** Oldest first. Requests from before the configuration last changed would contradict the fields that are drawn. */
function requestsTo(world: World, { id, key }: Webhook): WebhookRequest[] {
  const { resourceVersion } = world.object(key)!.object.metadata;
  return [...world.tables.actors.values()]
    .flatMap((actor) => inspectionOf(actor, 'kube-apiserver')?.webhookRequests ?? [])
    .filter(({ webhook, version }) => webhook === id && version === resourceVersion)
    .sort((a, b) => a.atUs - b.atUs);
}

const has = (list: readonly string[] | undefined, value: string): boolean =>
  (list ?? []).some((one) => one === value || one === '*' || one === '*/*' || one === `${value}/*`);

const matchesNewPods = ({ rules = [] }: WebhookSpec): boolean =>
  rules.some(
    ({ apiGroups, apiVersions, operations, resources, scope }) =>
      scope !== 'Cluster' &&
      has(apiGroups, '') &&
      has(apiVersions, 'v1') &&
      has(operations, 'CREATE') &&
      has(resources, 'pods'),
  );

const wantedBy = ({ resource, object }: ObjectRecord): number | undefined =>
  POD_OWNERS.includes(resource) ? (object['spec'].replicas ?? object['status']?.desiredNumberScheduled) : undefined;

function nameOf(world: World, workload: ObjectRecord): string {
  const owner = workload.resource === 'replicasets' ? world.object(ownerKeyOf(workload) ?? '') : undefined;
  const isOnly = owner && world.childrenOf(owner).every((one) => one === workload || !wantedBy(one));
  const { namespace = '', name = '' } = (isOnly ? owner : workload).object.metadata;
  return world.filter.labelOf(namespace, name);
}

function senderOf(world: World, id: string, service: ObjectRecord | undefined, request?: WebhookRequest): Sender {
  const workload = world.object(id);
  if (!workload)
    return { id, name: id.split(':').at(-1)!, workload, pods: [], wanted: undefined, isOwn: false, request };
  const wanted = wantedBy(workload);
  const isOwn = Boolean(wanted && selects(service, templateOf(workload)));
  const pods = world.childrenOf(workload).filter((one) => one.resource === 'pods' && isActive(one));
  return { id, name: nameOf(world, workload), workload, pods, wanted, isOwn, request };
}

/** Leaves out deleted and scaled-down workloads, those that the namespace filter hides, and idle system ones. */
function isWorthDrawing(world: World, { id, workload, wanted, isOwn, request }: Sender): boolean {
  if (!workload) return splitObjectKey(id).namespace === '';
  return isOwn || (wanted !== 0 && world.filter.shows(id) && (request !== undefined || !isInKubeSystem(workload)));
}

const rankOf = ({ isOwn, request }: Sender): number => (isOwn ? 0 : request?.refusals ? 1 : request ? 2 : 3);

function endpointsOf(world: World, service: ObjectRecord): number {
  const endpoints = world.object(keyOf(service).replace('services', 'endpoints'));
  const subsets: readonly { readonly addresses?: readonly object[] }[] = endpoints?.object['subsets'] ?? [];
  return subsets.reduce((sum, { addresses = [] }) => sum + addresses.length, 0);
}

function chooseWebhook({ world, subjects, changed }: Snapshot, chosen: string | undefined): Webhook | undefined {
  const all = webhooksOf(world);
  const named = (name: string): Webhook[] => all.filter(({ id, key, service }) => [id, key, service].includes(name));
  const isRefusing = (one: Webhook): boolean => Boolean(requestsTo(world, one).at(-1)?.refusals);
  return [chosen ?? '', ...subjects].flatMap(named)[0] ?? all.find(isRefusing) ?? changed.flatMap(named)[0] ?? all[0];
}

/** `chosen` is a webhook's ID. Undefined if the cluster has no webhook. */
export function webhookFacts(snapshot: Snapshot, chosen?: string): WebhookFacts | undefined {
  const { world } = snapshot;
  const webhook = chooseWebhook(snapshot, chosen);
  if (!webhook) return undefined;
  const service = world.object(webhook.service ?? '');
  const requests = requestsTo(world, webhook);
  const latest = new Map(requests.map((one) => [one.sender, one]));
  const ids = new Set([...latest.keys(), ...POD_OWNERS.flatMap((resource) => world.byResource.keys(resource))]);
  const all = [...ids].sort().map((id) => senderOf(world, id, service, latest.get(id)));
  const senders = all.filter((one) => (one.request || matchesNewPods(webhook.spec)) && isWorthDrawing(world, one));
  const lacking = all.filter(({ isOwn, pods, wanted = 0 }) => isOwn && pods.length < wanted);
  const endpoints = service && endpointsOf(world, service);
  const pods = objectsOf(world, 'pods')
    .filter((pod) => selects(service, pod))
    .sort((a, b) => Number(isReady(b)) - Number(isReady(a)));
  return {
    webhook,
    senders: senders.length > 0 ? senders.sort((a, b) => rankOf(a) - rankOf(b)) : [senderOf(world, 'kubectl', service)],
    lastCall: requests.findLast(({ call }) => call !== undefined),
    pods,
    missingPods: lacking.reduce((sum, one) => sum + one.wanted! - one.pods.length, 0),
    endpoints,
    isDeadlocked:
      endpoints === 0 && !pods.some(isActive) && lacking.some(({ request }) => request?.refusals && request.call),
  };
}
