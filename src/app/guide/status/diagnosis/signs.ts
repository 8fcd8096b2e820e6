import type { ObjectRecord } from '../../../../protocol/index.ts';
import { parseTime, type Store, type World } from '../../../state/index.ts';

/** The cluster at the time being viewed. */
export interface Moment extends Pick<Store, 'world' | 'marks' | 'largeCluster'> {
  readonly atUs: number;
}

/** What the simulation recorded about one thing that is in trouble. The table in `causes.ts` reads a cause from it. */
export interface Signs {
  /** The key of the object or process that the view is opened on. */
  readonly key: string;
  /** Things with the same cause and group are one problem, such as the pods of a Deployment. */
  readonly group: string;
  readonly sinceUs: number;
  /** The values for the cause's text and command. `context` selects a variant of the text. */
  readonly values: Readonly<Record<string, string | number | undefined>>;
  /** Kubernetes' own message about it. */
  readonly detail?: string | undefined;
}

export const SECOND_US = 1_000_000;

/** A Warning event. */
export interface Warning {
  readonly reason: string;
  readonly message: string;
  readonly atUs: number;
}

/** The Warning events by the UID of the object that they are about, newest first. */
export function warningsOf(world: World): ReadonlyMap<string, readonly Warning[]> {
  const byObject = new Map<string, Warning[]>();
  for (const key of world.byResource.keys('events')) {
    const { type, reason, message, involvedObject, lastTimestamp, eventTime } = world.object(key)!.object;
    if (type !== 'Warning') continue;
    const warnings = byObject.get(involvedObject?.uid) ?? [];
    byObject.set(involvedObject?.uid, warnings);
    warnings.push({ reason, message, atUs: parseTime(lastTimestamp ?? eventTime) });
  }
  for (const warnings of byObject.values()) warnings.sort((a, b) => b.atUs - a.atUs);
  return byObject;
}

/** The values that name an object in a command. */
export const namesOf = ({ object: { metadata } }: ObjectRecord) => ({
  name: metadata.name!,
  namespace: metadata.namespace ?? '',
});
