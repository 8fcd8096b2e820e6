import type { MarkRecord, SpanRecord } from '../../../protocol/index.ts';
import {
  isMessage,
  reasonIn,
  type StepSpec,
  type Facts,
  type Step,
} from '../../../app/state/activities/story-steps.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { nameIn } from '../../../read-cluster/objects.ts';

const CONTROLLER = { from: 'kube-controller-manager' };

/** The steps of a node failure, from its last heartbeat to the replacement of one of its pods. */
export const loss: readonly StepSpec[] = [
  {
    id: 'alive',
    is: { method: 'update leases', from: 'kubelet' },
    lastBefore: 'nodelifecycle.unknown',
    details: 'request',
  },
  { id: 'silent', is: { method: 'update nodes/status', ...CONTROLLER }, details: 'object' },
  { id: 'unready', is: { method: 'update pods/status', ...CONTROLLER }, details: 'request' },
  { id: 'endpoints', is: { method: 'update endpointslices', ...CONTROLLER }, details: 'request' },
  {
    id: 'toleration',
    is: { method: 'patch nodes', ...CONTROLLER },
    lastBefore: 'tainteviction.scheduled',
    details: 'object',
  },
  { id: 'evicted', is: { method: 'delete pods', ...CONTROLLER }, needs: 'toleration', details: 'request' },
  { id: 'replaced', is: { method: 'create pods', ...CONTROLLER }, needs: 'evicted', details: 'request' },
  {
    id: 'reborn',
    is: { method: 'patch pods/status', from: 'kubelet' },
    needs: 'replaced',
    after: 'kubelet.ready',
    details: 'request',
  },
];

const isWhy = (span: SpanRecord, method: string): span is MarkRecord => span.kind === 'why' && span.method === method;

/** Keeps the spans about the node, the first pod that it lost, and that pod's replacement. */
export function aboutLoss(node: string, spans: readonly SpanRecord[]): readonly SpanRecord[] {
  const name = nameIn(node);
  const ofNode = (method: string) =>
    spans.find((span): span is MarkRecord => isWhy(span, method) && span.params['node'] === name);
  const evicted = ofNode('tainteviction.evicted');
  const lost = (evicted ?? ofNode('tainteviction.scheduled') ?? ofNode('nodelifecycle.pod-not-ready'))?.about;
  const heir = evicted && spans.find((span) => span.id > evicted.id && isWhy(span, 'replicaset.created-pod'))?.about;
  const concerned = new Set([node, `leases/kube-node-lease/${name}`, lost, heir]);
  return spans.filter(
    (span) =>
      concerned.has(span.about) ||
      span.kind === 'commit' ||
      span.method === 'update endpointslices' ||
      (isMessage(span) &&
        span.method === 'create pods' &&
        evicted !== undefined &&
        span.sentUs >= evicted.atUs - 100_000),
  );
}

/** The values for the story's text. */
export function lossFacts(node: string, spans: readonly SpanRecord[], steps: readonly Step[]): Facts {
  const seconds = (method: string): number | undefined => {
    const value = reasonIn(spans, method)?.params['seconds'];
    return value === undefined ? undefined : Number(value) * SECOND_US;
  };
  const lost = reasonIn(spans, 'tainteviction.scheduled', 'nodelifecycle.pod-not-ready')?.about;
  const bound = reasonIn(spans, 'kube-scheduler.bound', 'kube-scheduler.bound-only');
  const [alive, reborn] = ['alive', 'reborn'].map((id) => steps.find(({ spec }) => spec.id === id)?.message);
  return {
    node: nameIn(node),
    graceUs: seconds('nodelifecycle.unknown'),
    tolerationUs: seconds('tainteviction.scheduled'),
    pod: lost && nameIn(lost),
    podKey: lost,
    asker: 'kube-controller-manager',
    newPods: seconds('tainteviction.scheduled') === undefined ? undefined : 'toleration',
    heir: bound && nameIn(bound.about),
    heirNode: bound?.params['node'] as string | undefined,
    totalUs: alive && reborn && reborn.receivedUs - alive.sentUs,
  };
}
