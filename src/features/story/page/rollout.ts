import type { MarkRecord, SpanRecord } from '../../../protocol/index.ts';
import {
  isMessage,
  reasonIn,
  type StepSpec,
  type Facts,
  type Step,
} from '../../../app/state/activities/story-steps.ts';

const CONTROLLER = { from: 'kube-controller-manager' };

/** The steps of a rollout: the first new pod, the first old pod that it replaces, and the completion. */
export const rollout: readonly StepSpec[] = [
  { id: 'wanted', is: { method: 'patch deployments', to: 'kube-apiserver' }, details: 'request' },
  { id: 'second', is: { method: 'create replicasets', ...CONTROLLER }, details: 'request' },
  { id: 'first', is: { method: 'create pods', ...CONTROLLER }, details: 'request' },
  {
    id: 'ready',
    is: { method: 'patch pods/status', from: 'kubelet' },
    needs: 'first',
    after: 'kubelet.ready',
    details: 'request',
  },
  { id: 'fewer', is: { method: 'update replicasets', ...CONTROLLER }, needs: 'ready', details: 'request' },
  { id: 'goes', is: { method: 'delete pods', ...CONTROLLER }, needs: 'fewer', details: 'request' },
  {
    id: 'complete',
    is: { method: 'update deployments/status', ...CONTROLLER },
    needs: 'goes',
    lastBefore: 'deployment.progress',
    details: 'object',
  },
];

const whyOf = (spans: readonly SpanRecord[], method: string, params: Readonly<Record<string, unknown>>) =>
  spans.find(
    (span): span is MarkRecord =>
      span.kind === 'why' &&
      span.method === method &&
      Object.entries(params).every(([name, value]) => 'params' in span && span.params[name] === value),
  );

/** The spans after a pod became Ready. With enough replicas, `maxUnavailable` lets old pods go before that too. */
function afterReady(spans: readonly SpanRecord[], pod: string | undefined): readonly SpanRecord[] {
  const ready = spans.find(({ method, about }) => method === 'kubelet.ready' && about === pod);
  return ready ? spans.filter(({ id }) => id > ready.id) : spans;
}

/** Keeps the spans about the Deployment, its two ReplicaSets, the first new pod and the old pod that it replaces. */
export function aboutRollout(deployment: string, spans: readonly SpanRecord[]): readonly SpanRecord[] {
  const own = spans.filter(({ about }) => about === deployment);
  const next = reasonIn(own, 'deployment.created-replicaset')?.params['replicaset'];
  const before = whyOf(own, 'deployment.scaled', { reason: 'available' })?.params['replicaset'];
  const created = whyOf(spans, 'replicaset.created-pod', { replicaset: next })?.about;
  // Several new pods can start at once. The rollout goes on with the first one that is Ready.
  const siblings = created?.replace(/[^-]*$/, '');
  const newPod =
    spans.find(({ method, about }) => method === 'kubelet.ready' && siblings && about.startsWith(siblings))?.about ??
    created;
  const gone = whyOf(afterReady(spans, newPod), 'replicaset.deleted-pod', { replicaset: before })?.about;
  const sets = deployment.replace('deployments/', 'replicasets/').replace(/[^/]*$/, '');
  const concerned = new Set([deployment, `${sets}${String(next)}`, `${sets}${String(before)}`, newPod, gone]);
  return spans.filter((span) =>
    span.method === 'deployment.progress'
      ? span.about === deployment && 'params' in span && span.params['reason'] === 'NewReplicaSetAvailable'
      : concerned.has(span.about) || span.kind === 'commit' || (isMessage(span) && span.method === 'create pods'),
  );
}

/** The values for the story's text. */
export function rolloutFacts(deployment: string, spans: readonly SpanRecord[], steps: readonly Step[]): Facts {
  const nameOf = (key: string | undefined): string | undefined => key?.slice(key.lastIndexOf('/') + 1);
  const newPod = reasonIn(spans, 'replicaset.created-pod')?.about;
  const shrunk = whyOf(afterReady(spans, newPod), 'deployment.scaled', { reason: 'available' })?.params;
  const shrinks = spans.find(
    (span) => span.method === 'deployment.scaled' && 'params' in span && span.params['to']! < span.params['from']!,
  );
  const ready = reasonIn(spans, 'kubelet.ready');
  const [wanted, complete] = [steps[0]?.message, steps.find(({ spec }) => spec.id === 'complete')?.message];
  return {
    deployment: nameOf(deployment),
    next: reasonIn(spans, 'deployment.created-replicaset')?.params['replicaset'] as string | undefined,
    before: shrunk?.['replicaset'] as string | undefined,
    from: shrunk?.['from'] as number | undefined,
    to: shrunk?.['to'] as number | undefined,
    image: reasonIn(spans, 'kubelet.started-container')?.params['image'] as string | undefined,
    newPod: nameOf(newPod),
    gone: nameOf(reasonIn(spans, 'replicaset.deleted-pod')?.about),
    oldGoes: shrinks && ready && (shrinks.id > ready.id ? 'ready' : 'once'),
    totalUs: wanted && complete && complete.receivedUs - wanted.sentUs,
  };
}
