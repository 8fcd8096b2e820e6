import type { MarkRecord, SpanRecord } from '../../../protocol/index.ts';
import {
  isMessage,
  reasonIn,
  type StepSpec,
  type Facts,
  type Step,
} from '../../../app/state/activities/story-steps.ts';
import { nameIn } from '../../../read-cluster/objects.ts';

const MANAGER = 'cloud-controller-manager';

/**
 * The steps of a node joining a cloud cluster, from its registration to the route for its pods. Includes the wait if
 * the cloud was unavailable.
 */
export const arrival: readonly StepSpec[] = [
  { id: 'joined', is: { method: 'create nodes', from: 'kubelet' }, details: 'object' },
  { id: 'refused', is: { method: 'connection refused', from: 'cloud', to: MANAGER }, details: 'request' },
  { id: 'asked', is: { method: 'GetInstance', from: MANAGER, to: 'cloud' }, needs: 'joined', details: 'request' },
  { id: 'named', is: { method: 'update nodes', from: MANAGER }, needs: 'asked', details: 'object' },
  { id: 'chosen', is: { method: 'create pods/binding', from: 'kube-scheduler' }, needs: 'refused', details: 'request' },
  { id: 'routed', is: { method: 'CreateRoute', from: MANAGER, to: 'cloud' }, needs: 'named', details: 'request' },
];

/** The first pod that was scheduled to the node. */
const firstPod = (node: string, spans: readonly SpanRecord[]): MarkRecord | undefined =>
  spans.find(
    (span): span is MarkRecord =>
      span.kind === 'why' && /^kube-scheduler\.bound/.test(span.method) && span.params['node'] === nameIn(node),
  );

/** Keeps the spans about the node and the pod that waited for it. */
export function aboutArrival(node: string, spans: readonly SpanRecord[]): readonly SpanRecord[] {
  const pod = firstPod(node, spans)?.about;
  return spans.filter(
    (span) =>
      span.about === node || span.kind === 'commit' || (span.about === pod && span.method === 'create pods/binding'),
  );
}

/** The values for the story's text. */
export function arrivalFacts(node: string, spans: readonly SpanRecord[], steps: readonly Step[]): Facts {
  const [joined, refused, asked, chosen, routed] = ['joined', 'refused', 'asked', 'chosen', 'routed'].map(
    (id) => steps.find(({ spec }) => spec.id === id)?.message,
  );
  const { type, zone } = reasonIn(spans, 'cloud-controller-manager.node-initialized')?.params ?? {};
  const tries = spans.filter((span) => isMessage(span) && span.method === 'GetInstance' && span.fate === 'lost').length;
  return {
    node: nameIn(node),
    outUs: refused && asked && asked.sentUs - refused.sentUs,
    tries: tries > 1 ? tries : undefined,
    type: type as string | undefined,
    zone: zone as string | undefined,
    cidr: reasonIn(spans, 'cloud-controller-manager.route-created')?.params['cidr'] as string | undefined,
    pod: chosen && nameIn(chosen.about),
    podKey: chosen?.about,
    totalUs: joined && routed && routed.receivedUs - joined.sentUs,
    meanwhile: refused && 'waits',
  };
}
