// Parses kube-scheduler's message. A pod's status has no other record of why it wasn't scheduled.

/** The first match wins. */
const patterns = [
  ['resources', /^Insufficient |^Too many pods/],
  ['cordon', /were unschedulable/],
  ['taint', /untolerated taint/],
  ['disk', /volume|disk|pvc|storage/i],
  ['labels', /node affinity\/selector/],
  ['antiAffinity', /anti-affinity rules/],
  ['affinity', /affinity rules/],
  ['spread', /spread constraints/],
  ['port', /free ports/],
] as const;

export type ReasonKind = (typeof patterns)[number][0];

/** Why the scheduler filtered out a node. */
export interface SchedulerReason {
  /** Undefined for a reason that isn't known. */
  readonly kind: ReasonKind | undefined;
  /** The resource that the node has too little of, such as `cpu` or `pods`. */
  readonly resource: string | undefined;
  /** The key of the untolerated taint. From v1.34 on, the scheduler doesn't name it. */
  readonly taintKey: string | undefined;
}

export interface SchedulerMessage {
  /** The message without its remarks about preemption. */
  readonly summary: string;
  readonly nodeCount: number;
  /** In the message's order, each with its words and the number of nodes that it rules out. */
  readonly reasons: readonly (SchedulerReason & { readonly text: string; readonly count: number })[];
}

/** Parses one reason of a filter plugin, such as `Insufficient cpu`. */
export const parseReason = (text = ''): SchedulerReason => ({
  kind: patterns.find(([, pattern]) => pattern.test(text))?.[0],
  resource: text === 'Too many pods' ? 'pods' : /^Insufficient (.+)/.exec(text)?.[1],
  taintKey: /untolerated taint \{(.*?):/.exec(text)?.[1],
});

/**
 * Parses `0/4 nodes are available: 3 Insufficient cpu, …`. A reason without a number applies to all nodes. Any other
 * message has no reasons.
 */
export function parseSchedulerMessage(message = ''): SchedulerMessage {
  const summary = message.replace(/ (no new claims to deallocate, )?preemption:.*|(?<=\.) not found$/, '');
  const [, all = '0', list] = /^0\/(\d+) nodes are available: (.*?)\.?$/.exec(summary) ?? [];
  const reasons = (list?.split(/, (?=\d+ )/) ?? []).map((part) => {
    const [, count = all, text = ''] = /^(?:(\d+) )?(.*)$/.exec(part)!;
    return { ...parseReason(text), text, count: Number(count) };
  });
  return { summary, nodeCount: Number(all), reasons };
}

/** The extended resource, such as a GPU, that the scheduler found too little of. */
export const extendedIn = (message: string | undefined): string | undefined =>
  parseSchedulerMessage(message).reasons.find(({ resource }) => resource?.includes('/'))?.resource;
