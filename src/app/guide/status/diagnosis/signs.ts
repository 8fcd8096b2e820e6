import type { ObjectRecord } from '../../../../protocol/index.ts';
import { warningsByObject, type Warning } from '../../../../read-cluster/not-ready.ts';
import { objectOf, objectsOf } from '../../../../read-cluster/objects.ts';
import type { Store, World } from '../../../state/index.ts';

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

/** The Warning events by the UID of the object that they are about, newest first. */
export const warningsOf = (world: World): ReadonlyMap<string, readonly Warning[]> =>
  warningsByObject(objectsOf(world, 'events').map(objectOf));

/** The values that name an object in a command. */
export const namesOf = ({ object: { metadata } }: ObjectRecord) => ({
  name: metadata.name!,
  namespace: metadata.namespace ?? '',
});
