import type { SchedulingDecision as Decision, SpanRecord } from '../../../protocol/index.ts';
import { podCreationFacts } from './pod-creation.ts';
import { isMessage, type StepSpec, type Facts, type Step } from '../../../app/state/activities/story-steps.ts';

/** The steps of a scheduling decision: filtering the nodes, scoring them, binding the pod and notifying the kubelet. */
export const choice: readonly StepSpec[] = [
  { id: 'seen', is: { method: 'ADDED pods', to: 'kube-scheduler' }, details: 'request' },
  { id: 'fit', within: 'seen', requires: 'fitting', details: 'scores' },
  { id: 'best', within: 'seen', requires: 'second', details: 'scores' },
  { id: 'chosen', is: { method: 'create pods/binding', from: 'kube-scheduler' }, details: 'scores' },
  { id: 'bound', is: { method: 'etcd Txn', to: 'etcd' }, because: 'chosen', details: 'object' },
  { id: 'told', is: { method: 'ADDED pods', to: 'kubelet' }, details: 'request' },
];

/** Every scheduler instance sees a new pod, but only one binds it. Drops the watch events sent to the others. */
export function byWhoChose(_: string, spans: readonly SpanRecord[]): readonly SpanRecord[] {
  const binding = spans.filter(isMessage).find(({ method }) => method === 'create pods/binding');
  return spans.filter(
    (span) =>
      !binding || !isMessage(span) || !span.to.endsWith('/kube-scheduler') || span.to === binding.from || !isNews(span),
  );
}

const isNews = ({ method }: SpanRecord): boolean => method === 'ADDED pods';

/** The values for the story's text. `decision` is the scheduler's own record of it. */
export function choiceFacts(
  pod: string,
  spans: readonly SpanRecord[],
  steps: readonly Step[],
  decision?: Decision,
): Facts {
  const messageOf = (id: string) => steps.find(({ spec }) => spec.id === id)?.message;
  const [seen, chosen] = [messageOf('seen'), messageOf('chosen')];
  const known: Facts = {
    ...podCreationFacts(pod, spans, steps),
    choiceUs: seen && chosen && chosen.sentUs - seen.receivedUs,
  };
  return decision && decision.chosen === known['node'] ? { ...known, ...insideFacts(decision) } : known;
}

/** The filter plugins that the story can explain, and the fact name for each. */
const refusals = { NodeResourcesFit: 'small', TaintToleration: 'tainted' } as const;

function insideFacts(decision: Decision): Facts {
  const { nodes, verdicts, totals, chosen, feasible } = decision;
  const refusedBy = (plugin: string): string | undefined =>
    listed(nodes.filter((_, at) => verdicts[at]?.plugin === plugin));
  const ranked = nodes
    .map((name, at) => ({ name, at, total: totals[at] ?? -Infinity }))
    .filter(({ at, name }) => verdicts[at] === null && name !== chosen)
    .sort((a, b) => b.total - a.total);
  const [second] = ranked;
  const at = nodes.indexOf(chosen);
  return {
    fitting: listed(nodes.filter((_, index) => verdicts[index] === null)),
    ...Object.fromEntries(Object.entries(refusals).map(([plugin, name]) => [name, refusedBy(plugin)])),
    alone: feasible === 1 ? 'alone' : undefined,
    second: second?.name,
    secondScore: second?.total,
    ...(second && second.total < totals[at]! && { [decidedBy(decision, at, second.at)]: 'decided' }),
  };
}

const listed = (names: readonly string[]): string | undefined => names.join(', ') || undefined;

/** Returns the scoring plugin that gave the first node its largest lead over the second. */
function decidedBy({ scores }: Decision, first: number, second: number): string {
  const leads = scores.map(({ plugin, weighted }) => ({
    plugin,
    by: (weighted[first] ?? 0) - (weighted[second] ?? 0),
  }));
  return leads.reduce((a, b) => (b.by > a.by ? b : a)).plugin;
}
