import type { ObjectRecord } from './records.ts';

/** A condition in an object's status, such as `Ready`. */
export interface Condition {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
}

export const conditionOf = ({ object }: ObjectRecord, type: string): Condition | undefined =>
  ((object['status']?.conditions ?? []) as readonly Condition[]).find((condition) => condition.type === type);

/** Whether its condition `Ready` is true. */
export const isReady = (record: ObjectRecord): boolean => conditionOf(record, 'Ready')?.status === 'True';

/** Returns the node that a pod is bound to, or '' if it isn't scheduled yet. */
export const nodeNameOf = (pod: ObjectRecord): string => (pod.object['spec']?.nodeName as string | undefined) ?? '';
