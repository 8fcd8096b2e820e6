import { memoized } from '../../protocol/collections.ts';
import type { ContainerReading, ObjectRecord } from '../../protocol/index.ts';
import { warningsByObject } from '../../read-cluster/not-ready.ts';
import { objectOf, objectsOf } from '../../read-cluster/objects.ts';
import type { Symptom, Values } from '../model.ts';
import type { Obstacle } from '../../read-cluster/obstacles.ts';
import type { Marks } from '../../world/marks.ts';
import type { World } from '../../world/world.ts';

/** A cluster at one virtual time: the page's, or that of a headless run. */
export interface Moment {
  readonly world: World;
  readonly marks: Marks;
  readonly atUs: number;
  /** Set once a run has stopped waiting, so that no pod counts as still starting. */
  readonly isFinal?: boolean;
  /** Set while a cluster is being set up, when nodes aren't expected to be Ready. */
  readonly ignoresNodes?: boolean;
  /** The failing images whose behavior Kubeglass only guesses. */
  readonly unknownImages?: readonly string[] | undefined;
}

/** What the simulation recorded about one thing that is in trouble. The table in `causes.ts` reads a cause from it. */
export interface Signs {
  readonly symptom: Symptom | 'node' | 'controlPlane';
  /** The key of the object or process that the view is opened on. */
  readonly key: string;
  /** Things with the same cause and group are one problem, such as the pods of a Deployment. */
  readonly group: string;
  readonly sinceUs: number;
  /** The values for the cause's text and command. */
  readonly values: Values;
  /** Kubernetes' own message about the trouble. */
  readonly detail?: string | undefined;
  /** The scheduler's reasons, most common first. Set only for a pod that has found no node. */
  readonly obstacles?: readonly Obstacle[] | undefined;
  /** The failed container's latest run that has ended, with the end of its log. */
  readonly lastRun?: ContainerReading | undefined;
  /** The Service that the container tries to reach, and fails to. */
  readonly unreached?: ObjectRecord | undefined;
  /** The same Service, if it has no working pod. */
  readonly awaited?: ObjectRecord | undefined;
  /** Set for a pod that has restarted, but has been running for a minute and is Ready. */
  readonly hasRecovered?: boolean;
}

/** The Warning events by the UID of the object that they are about, newest first. */
export const warningsAt = memoized(({ world }: Moment) => warningsByObject(objectsOf(world, 'events').map(objectOf)));

/** The values that name an object in a command. */
export const namesOf = ({ object: { metadata } }: ObjectRecord) => ({
  name: metadata.name!,
  namespace: metadata.namespace ?? '',
});
