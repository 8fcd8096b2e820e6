// Adds the objects, fields and connections behind a failure. They explain it, and never change a verdict.
import type { FollowedRequest, ObjectRecord } from '../../../../protocol/index.ts';
import { evaluateCel } from '../conditions/cel.ts';
import type { Evidence } from '../conditions/evaluate.ts';
import { findObjects, selectObjects } from '../conditions/objects.ts';
import type { Context } from '../conditions/view.ts';
import { fieldsRead, operandsOf } from '../conditions/wrong-field.ts';
import type { LessonCluster } from '../lesson-cluster.ts';
import type { Connection, TestFailure, TestResult } from '../task-tests/result.ts';

const MAX_OBJECTS = 4;

const referenceOf = ({ object }: ObjectRecord): string => `${object.kind?.toLowerCase()}/${object.metadata.name}`;

/** The objects that a failed query read, or else those that one of its filters left out. */
function objectsBehind({ condition, reading }: Evidence, context: Context): Evidence['reading']['objects'] {
  const { cel = '', where = '', namespace, pick } = condition;
  const holds = (expression: string, records: readonly ObjectRecord[]): boolean =>
    evaluateCel(
      expression,
      records.map(({ object }) => object),
      context,
      namespace,
    ).value === true;
  const describe = (records: readonly ObjectRecord[], expression: string) =>
    records.map((record) => ({ name: referenceOf(record), fields: fieldsRead(expression, record.object) }));
  const selected = selectObjects(context.view.tables, condition);
  if (selected.length === 0)
    return selectObjects(context.view.tables, { ...condition, ready: undefined, status: undefined }).map((record) => ({
      name: referenceOf(record),
      fields: ['Ready', 'Status'].flatMap((column) =>
        column in record.cells ? { path: column.toUpperCase(), value: String(record.cells[column]) } : [],
      ),
    }));
  if (reading.count === 0) return selected.length > MAX_OBJECTS ? [] : describe(selected, where);
  if (!cel) return [];
  const matching = selected.filter((record) => !where || holds(where, [record]));
  const read = pick === 'last' ? matching.slice(-1) : pick || !/\bitems\b/.test(cel) ? matching.slice(0, 1) : matching;
  const failed = describe(read, operandsOf(cel).find((operand) => !holds(operand, read)) ?? cel);
  return failed.some(({ fields }) => fields.length > 0) ? failed : describe(read, where);
}

export function withObjects(evidence: Evidence, context: Context): Evidence {
  if (evidence.condition.get === undefined || evidence.isNegated) return evidence;
  const objects = objectsBehind(evidence, context)
    ?.filter(({ fields }) => fields.length > 0)
    .slice(0, MAX_OBJECTS);
  return { ...evidence, reading: { ...evidence.reading, objects } };
}

/** The last connection that a command in a pod tried since `fromUs`. */
function lastConnection(cluster: LessonCluster, fromUs: number): Connection | undefined {
  const recent = cluster.details('users/traffic', `recent/${cluster.nowUs}`) as readonly FollowedRequest[] | undefined;
  const { by = '', packet } = recent?.find(({ isCommand }) => isCommand) ?? {};
  const sender = cluster.tables.objects.get(by);
  if (!sender?.pod || !packet || packet.askedUs < fromUs) return undefined;
  const [address = '', port = ''] = packet.asked.split(/:(?=\d+$)/);
  const target = ['services', 'pods']
    .flatMap((kind) => findObjects(cluster.tables, kind, '*'))
    .find(({ object: { spec, status } }) => !spec?.hostNetwork && (spec?.clusterIP ?? status?.podIP) === address);
  const { name = '', namespace = '', labels = {} } = sender.object.metadata;
  return {
    pod: name,
    namespace,
    labels,
    to: target ? referenceOf(target) : address,
    port,
    isOpen: packet.outcome === 'open',
  };
}

/** The cluster must be as the test left it. */
export function detailedFailure(
  { failure, steps }: TestResult,
  cluster: LessonCluster,
  context: Context,
): TestFailure | undefined {
  if (!failure) return undefined;
  const { mismatch, values, at } = failure;
  return {
    ...failure,
    mismatch:
      'command' in mismatch
        ? { ...mismatch, connection: lastConnection(cluster, steps[at]!.fromUs) }
        : withObjects(mismatch, { ...context, values }),
  };
}
