import type { Change, ObjectRecord, WireChange } from '../../../protocol/index.ts';
import { conditionOf, isTerminating } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';

export interface LoggedMove {
  readonly atUs: number;
  readonly kind: 'bound' | 'created' | 'deleted' | 'evicted' | 'marked' | 'untainted';
  readonly name: string;
  readonly node: string;
  readonly isByUser: boolean;
}

function kindOf(before: ObjectRecord | null, after: ObjectRecord | null): LoggedMove['kind'] | undefined {
  const { resource } = (after ?? before)!;
  if (resource === 'nodes' && before && after) {
    const isUnknown = (node: ObjectRecord): boolean => conditionOf(node, 'Ready')?.status === 'Unknown';
    if (isUnknown(after) && !isUnknown(before)) return 'marked';
    return (after.object.spec.taints?.length ?? 0) < before.object.spec.taints?.length ? 'untainted' : undefined;
  }
  if (resource !== 'pods' || before?.object.metadata.deletionTimestamp) return undefined;
  if (!before) return 'created';
  if (!after || isTerminating(after)) return conditionOf(before, 'DisruptionTarget') ? 'evicted' : 'deleted';
  return nodeNameOf(before) === nodeNameOf(after) ? undefined : 'bound';
}

/** What the user or Kubernetes did in the three roles. It's read from the stored objects, so a refused request isn't listed. */
export const loggedMoves = (changes: readonly (Change | WireChange)[]): LoggedMove[] =>
  changes.flatMap((change) => {
    if (change.table !== 'objects' || !('before' in change)) return [];
    const [before, after] = [change.before as ObjectRecord | null, change.after as ObjectRecord | null];
    const [kind, record] = [kindOf(before, after), (after ?? before)!];
    return kind
      ? {
          atUs: change.atUs,
          kind,
          name: record.object.metadata.name!,
          node: nodeNameOf(record),
          isByUser: change.isByUser === true,
        }
      : [];
  });
