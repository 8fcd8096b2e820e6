import type { MarkRecord, MessageRecord, SpanRecord } from '../../../protocol/index.ts';
import {
  componentOf,
  isMessage,
  machineOf,
  reasonIn,
  type StepSpec,
  type Facts,
  type Step,
} from '../../../app/state/activities/story-steps.ts';
import { SECOND_US } from '../../../protocol/time.ts';

/** The steps of a leader failover, from the old leader's last Lease renewal to the new leader's first action. */
export const leader: readonly StepSpec[] = [
  { id: 'renewed', is: { method: 'update leases' }, details: 'request' },
  { id: 'idle', is: { method: 'ADDED pods', to: 'kube-scheduler' }, details: 'request' },
  { id: 'asked', is: { method: 'get leases' }, needs: 'renewed', details: 'request' },
  { id: 'taken', is: { method: 'update leases' }, needs: 'asked', details: 'object' },
  { id: 'chosen', is: { method: 'create pods/binding', from: 'kube-scheduler' }, needs: 'taken', details: 'request' },
  {
    id: 'runs',
    is: { method: 'patch pods/status', from: 'kubelet' },
    needs: 'chosen',
    after: 'kubelet.ready',
    details: 'request',
  },
];

const TOOK_OVER = /\.took-over$/;
const BOUND = /^kube-scheduler\.bound/;

/** Returns the mark of the most recent takeover. */
export const takeover = (marks: readonly SpanRecord[]): MarkRecord | undefined =>
  marks.findLast((span): span is MarkRecord => span.kind === 'why' && TOOK_OVER.test(span.method));

/** Returns the mark for the first pod that the new leader scheduled, if any. */
export const firstChoice = ({ id, actor }: MarkRecord, marks: readonly SpanRecord[]): MarkRecord | undefined =>
  marks.find(
    (span): span is MarkRecord =>
      span.kind === 'why' && span.id > id && BOUND.test(span.method) && span.actor === actor,
  );

/**
 * Keeps the spans for the old leader's last renewal, the read that found the Lease expired, and the new leader's first
 * action.
 */
export function aboutLeader(_: string, spans: readonly SpanRecord[]): readonly SpanRecord[] {
  const took = takeover(spans);
  if (!took) return [];
  const before = `${String(took.params['before'])}/${componentOf(took.actor)}`;
  const messages = spans.filter(isMessage);
  const lastOf = (from: string, method: string): MessageRecord | undefined =>
    messages.findLast(
      (message) =>
        message.id < took.id && message.from === from && message.method === method && message.about === took.about,
    );
  const found = [
    lastOf(before, 'update leases'),
    lastOf(took.actor, 'get leases'),
    lastOf(took.actor, 'update leases'),
  ];
  const pod = firstChoice(took, spans)?.about;
  // Count only the watch event that reached the new leader before it took the Lease. Later pods didn't have to wait.
  const waited = ({ id, to }: MessageRecord): boolean => to === took.actor && id < (found[1]?.id ?? 0);
  const isOfPod = (span: SpanRecord): boolean =>
    span.about === pod && (!isMessage(span) || span.method !== 'ADDED pods' || waited(span));
  return spans.filter((span) => span === took || found.includes(span as MessageRecord) || isOfPod(span));
}

/** The values for the story's text. */
export function leaderFacts(_: string, spans: readonly SpanRecord[], steps: readonly Step[]): Facts {
  const messageOf = (id: string) => steps.find(({ spec }) => spec.id === id)?.message;
  const took = takeover(spans);
  const bound = reasonIn(spans, 'kube-scheduler.bound', 'kube-scheduler.bound-only');
  const [renewed, idle, taken, chosen, runs] = ['renewed', 'idle', 'taken', 'chosen', 'runs'].map(messageOf);
  const leaseUs = took && Number(took.params['seconds']) * SECOND_US;
  return {
    component: took && componentOf(took.actor),
    old: renewed && machineOf(renewed.from),
    besides: renewed?.from,
    next: took && machineOf(took.actor),
    leaseUs,
    pod: bound?.about.slice(bound.about.lastIndexOf('/') + 1),
    podKey: bound?.about,
    node: bound?.params['node'] as string | undefined,
    waitedUs: idle && chosen && chosen.sentUs - idle.receivedUs,
    totalUs: renewed && runs && runs.receivedUs - renewed.sentUs,
    ranOut: renewed && taken && taken.sentUs - renewed.sentUs >= leaseUs! ? 'lease' : undefined,
  };
}
