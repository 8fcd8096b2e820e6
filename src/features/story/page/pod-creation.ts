import type { SpanRecord } from '../../../protocol/index.ts';
import {
  componentOf,
  isMessage,
  machineOf,
  reasonIn,
  type Facts,
  type Step,
} from '../../../app/state/activities/story-steps.ts';

/** The values for the story's text. */
export function podCreationFacts(pod: string, spans: readonly SpanRecord[], steps: readonly Step[]): Facts {
  const messageOf = (id: string) => steps.find(({ spec }) => spec.id === id)?.message;
  const reason = reasonIn(spans, 'kube-scheduler.bound', 'kube-scheduler.bound-only');
  const choice = reason?.params ?? {};
  const [asked, notified, started, kept] = [
    messageOf('asked'),
    messageOf('told'),
    messageOf('started'),
    messageOf('kept'),
  ];
  const count = (name: string): number | undefined => (choice[name] === undefined ? undefined : Number(choice[name]));
  const tied = count('tied') ?? 1;
  const totalUs = asked && kept && kept.receivedUs - asked.sentUs;
  const pulledUs = pullUs(spans);
  const container = reasonIn(spans, 'kubelet.started-container')?.params;
  return {
    pod: pod.slice(pod.lastIndexOf('/') + 1),
    asker: asked && componentOf(asked.from),
    replicaset: reasonIn(spans, 'replicaset.created-pod')?.params['replicaset'] as string | undefined,
    teller: notified && componentOf(notified.from),
    node: notified ? machineOf(notified.to) : (choice['node'] as string | undefined),
    evaluated: count('evaluated'),
    feasible: count('feasible'),
    score: count('score'),
    only: reason?.method === 'kube-scheduler.bound-only' ? 'only' : undefined,
    tied: tied > 1 ? tied : undefined,
    runtime: started && componentOf(started.to),
    image: container?.['image'] as string | undefined,
    pullUs: pulledUs,
    mostlyPull: totalUs && pulledUs && pulledUs > totalUs / 2 ? 'pull' : undefined,
    ready: reasonIn(spans, 'kubelet.ready') && 'ready',
    totalUs,
  };
}

/** Returns how long the image pulls took, or undefined if no image had to be pulled. */
function pullUs(spans: readonly SpanRecord[]): number | undefined {
  const messages = spans.filter(isMessage).filter(({ method }) => method === 'PullImage');
  const [first, last] = [messages[0], messages.at(-1)];
  return first && last && first !== last ? last.receivedUs - first.sentUs : undefined;
}
