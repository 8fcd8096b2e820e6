// Finds the action behind each change to a Service's endpoints, rules and load balancer.
import type { EndpointSlice } from 'kubernetes-types/discovery/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { MarkSpan } from '../../../engine/index.ts';
import type { Action } from './action.ts';
import type { Commit, Ledger } from './ledger.ts';
import { isTrue } from './objects.ts';
import { followersOf } from './pod-effects.ts';

/** kube-proxy updates its rules at most once a second. */
const SYNC_US = 1_200_000;
/** The nodes hear of a change within this time of each other. */
const SPREAD_US = 20_000;

function readyPodsOf(slice: KubeObject | null): Set<string> {
  const endpoints = (slice as unknown as EndpointSlice | null)?.endpoints ?? [];
  return new Set(
    endpoints.flatMap(({ targetRef, conditions }) =>
      targetRef && conditions?.ready ? `pods/${targetRef.namespace}/${targetRef.name}` : [],
    ),
  );
}

export function onEndpointSlice(ledger: Ledger, { key, object, before, actor, span }: Commit): void {
  const [was, is] = [readyPodsOf(before), readyPodsOf(object)];
  for (const pod of was) if (!is.has(pod)) ledger.objects.slicesByPod.move(key, pod, undefined);
  for (const pod of is) if (!was.has(pod)) ledger.objects.slicesByPod.move(key, undefined, pod);
  if (ledger.unclosed.size === 0) return;
  const { namespace, labels } = (object ?? before)!.metadata;
  const service = `services/${namespace}/${labels?.['kubernetes.io/service-name']}`;
  const ofService = ledger.open(({ services }) => services.has(service));
  if (!object && !ledger.objects.get(service)) {
    // The garbage collector deletes a deleted Service's slices, with all of their endpoints.
    for (const action of ofService) action.rulesDueUs = ledger.nowUs + SYNC_US;
    return;
  }
  const credit = (kind: 'listed' | 'unlisted' | 'relisted', pod: string | undefined, own: readonly Action[]): void => {
    const causes = own.length > 0 ? own : ofService;
    // A new Service's first pod can come later than its first, empty slice.
    for (const action of causes) if (pod && action.step(kind)?.count === 0) action.amend(kind, undefined);
    ledger.credit(causes, { kind, actor, ...(pod && { object: pod }), related: service, span });
    for (const action of causes) {
      action.rulesDueUs = ledger.nowUs + SYNC_US;
      if (kind === 'unlisted') action.riskUs = ledger.nowUs;
      else if (pod) action.unlisted.delete(pod);
    }
  };
  const isNew = (pod: string) => (action: Action) => action.unlisted.has(pod) || ofService.length === 0;
  for (const pod of is) if (!was.has(pod)) credit('listed', pod, followersOf(ledger, pod).filter(isNew(pod)));
  for (const pod of was) if (!is.has(pod)) credit('unlisted', pod, removersOf(ledger, pod));
  if (was.size > 0 && is.size > 0 && !deepEqual(object!['ports'], before!['ports'])) credit('relisted', undefined, []);
  for (const action of ofService)
    if (action.unlisted.delete(service) && is.size === 0 && action.workloads.size === 0)
      credit('listed', undefined, []);
}

/** The actions that removed a pod, or else those that broke its node. */
function removersOf(ledger: Ledger, pod: string): Action[] {
  const own = ledger.open(({ lostPods }) => lostPods.has(pod));
  const node = String(ledger.objects.get(pod)?.spec?.nodeName);
  // A pod that is still Ready leaves because its Service or its labels have changed.
  if (own.length > 0 || isTrue(ledger.objects.get(pod), 'Ready')) return own;
  return ledger.open(({ kind, nodes }) => /^(node-failure|stop)$/.test(kind) && nodes.has(node));
}

export function onService(ledger: Ledger, { key, object, before, actor, span }: Commit, author?: Action): void {
  if (author && !object) author.riskUs = ledger.nowUs;
  const addressOf = (service: KubeObject | null): string | undefined => service?.status?.loadBalancer?.ingress?.[0]?.ip;
  const address = addressOf(object);
  if (address === undefined || address === addressOf(before)) return;
  const causes = ledger.open(({ services }) => services.has(key));
  ledger.credit(causes, { kind: 'balancer', actor, object: key, params: { address }, span });
}

/** One update of the rules has every change that was waiting, so it belongs to each of their actions. */
export function onRulesSynced(ledger: Ledger, { actor, about, id, atUs }: MarkSpan): void {
  const isRestarted = ({ kind, processes }: Action): boolean =>
    kind === 'start' && [...processes].some((process) => process.id === actor);
  const proxy = ledger.cluster.assembly.actors.get(actor)!;
  const isDue = (one: Action): boolean => one.staleProxies.delete(proxy) || atUs <= one.rulesDueUs || isRestarted(one);
  for (const action of ledger.open(isDue)) {
    ledger.credit([action], { kind: 'rules', actor, object: about, span: id });
    action.rulesDueUs = Math.min(action.rulesDueUs, atUs + SPREAD_US);
  }
}
