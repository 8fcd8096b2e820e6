import type { Cause, FailureOutcome, Finding, PendingPods } from '../logic/types.ts';
import { groupBy } from '../logic/workloads.ts';
import { listOf, objectText, wrap } from './text.ts';

const SPREAD = 'Let the pods run in several places, and spread them with topologySpreadConstraints.';

const CAUSES: Readonly<Record<Cause, readonly [title: string, advice: string]>> = {
  'one-replica': [
    'Only one replica',
    'Add a replica, but only if the application supports that: a database needs replication, and replicas on ' +
      "different nodes can't share a ReadWriteOnce volume.",
  ],
  'one-node': ['All replicas on one node', `${SPREAD} If only one node suits them, add another like it.`],
  'one-zone': ['All replicas in one zone', `${SPREAD} If only one zone has suitable nodes, add some in another.`],
  'no-capacity': [
    'No spare capacity',
    'Add a node, lower resource requests, or give important pods a higher priority.',
  ],
  'zonal-volume': [
    'A volume in a zone where no other node can run the pod',
    "A volume can't leave its zone. Keep a spare node in each zone, replicate the data with a StatefulSet, or use " +
      'storage that spans zones.',
  ],
  budget: [
    'A budget that allows no eviction',
    'Add a replica or relax the budget. If it is relaxed for a single replica, the drain causes an outage.',
  ],
  'no-controller': ['A pod without a controller', "Nothing replaces it. Move the pod's spec into a Deployment."],
  operator: ['A pod that an operator owns', "Operators don't run here, so the real outage may be shorter."],
};

/** Advice for stuck pods, which the scheduler's or the kubelet's message suggests but doesn't prove. */
const HINTS: readonly (readonly [applies: (pods: PendingPods) => boolean, advice: string])[] = [
  [
    ({ state, message }) => state === 'terminating' || message.includes('Multi-Attach'),
    'To release the pods and volumes of a node that is off, delete the Node or taint it with ' +
      'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.',
  ],
  [
    ({ message }) => message.includes('topology spread'),
    'A DoNotSchedule spread constraint still counts a failed zone or node. Set nodeTaintsPolicy: Honor, or use ' +
      'ScheduleAnyway.',
  ],
  [
    ({ message }) => message.includes('anti-affinity'),
    'Required anti-affinity needs one more node or zone than there are replicas. Add one, or make the rule preferred.',
  ],
  [
    ({ reason }) => reason === 'toleration',
    'A pod stays on a failed node for its tolerationSeconds. Set a lower value.',
  ],
];

/** Marks the lines that only one side has. */
function diffLines(before: string, after: string): string[] {
  const [old, changed] = [before, after].map((text) => text.split('\n').slice(0, -1)) as [string[], string[]];
  const lines: string[] = [];
  let next = 0;
  for (const line of old) {
    const index = changed.indexOf(line, next);
    if (index < 0) lines.push(`- ${line}`);
    else lines.push(...changed.slice(next, index).map((added) => `+ ${added}`), `  ${line}`);
    next = Math.max(next, index + 1);
  }
  return [...lines, ...changed.slice(next).map((added) => `+ ${added}`)];
}

function changeLines({ before, after }: NonNullable<Finding['fix']>): string[] {
  const old = before.split(/^---\n/m);
  return after
    .split(/^---\n/m)
    .flatMap((text, index) => [...(index > 0 ? ['  ---'] : []), ...diffLines(old[index] ?? '', text)]);
}

/** Changes of the same shape differ only in their values, so one stands for all. */
const shapeOf = ({ before, after }: NonNullable<Finding['fix']>): string => (before + after).replace(/: .*/g, '');

function causeLines(findings: readonly Finding[], shown: Map<string, string>): string[] {
  const [title, advice] = CAUSES[findings[0]!.cause];
  const unique = [...groupBy(findings, ({ object }) => object).values()].map(
    (same) => same.find(({ fix }) => fix) ?? same[0]!,
  );
  const namesOf = (some: readonly Finding[], most: number): string =>
    listOf(
      some.map(({ object }) => objectText(object)),
      most,
    );
  const fixable = groupBy(
    unique.filter(({ fix }) => fix),
    ({ fix }) => shapeOf(fix!),
  );
  const changes = [...fixable.values()].flatMap(([first, ...others]) => {
    const { object, fix } = first!;
    if (shown.has(fix!.after))
      return wrap(`For ${objectText(object)}, see the change for ${shown.get(fix!.after)} above.`, 2);
    shown.set(fix!.after, objectText(object));
    const likewise = others.length > 0 ? `, and likewise for ${namesOf(others, 3)}` : '';
    return [
      ...wrap(`Change for ${objectText(object)}${likewise}:`, 2),
      ...changeLines(fix!).map((line) => `    ${line}`),
    ];
  });
  return [...wrap(`${title}: ${namesOf(unique, 20)}`), ...wrap(advice, 2, 0), ...changes, ''];
}

/** The findings by cause, with advice and changes, and then advice for stuck pods. */
export function findingLines(outcomes: readonly FailureOutcome[]): string[] {
  const shown = new Map<string, string>();
  const byCause = groupBy(
    outcomes.flatMap(({ findings }) => findings),
    ({ cause }) => cause,
  );
  const pending = outcomes.flatMap((outcome) => outcome.pending);
  const hints = HINTS.flatMap(([applies, advice]) => {
    const workloads = [...new Set(pending.filter(applies).map(({ workload }) => objectText(workload)))];
    return workloads.length > 0 ? [...wrap(`Stuck pods: ${listOf(workloads)}`), ...wrap(advice, 2, 0), ''] : [];
  });
  return [...[...byCause.values()].flatMap((findings) => causeLines(findings, shown)), ...hints];
}
