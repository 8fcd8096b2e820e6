import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { Cluster, type ClusterSource, failuresIn, resourceOf, withFailures } from '../../../../diagnosis/cluster.ts';
import { limitBehind, type ReadData, type Symptom } from '../../../../read-cluster/import-limit.ts';
import { applyChange, emptyTables } from '../../../../protocol/records/diff.ts';
import type { ContainerReading, Reading, TrafficInspection } from '../../../../protocol/index.ts';
import { type ContainerSigns, type NotReady, whyNotReady } from '../../../../read-cluster/not-ready.ts';
import { HeadlessCluster, isPodReady, type PodObject } from '../../../../session/index.ts';
import { containersOf } from '../objects.ts';
import type { AppOutcome, AppSummary } from '../types.ts';
import { reviewApp } from './review.ts';

const FRESH_US = 14_000_000;

const podKey = ({ metadata }: Pod): string => `pods/${metadata!.namespace}/${metadata!.name}`;
const distinctBy = <T>(items: readonly T[], key: (item: T) => string): T[] => [
  ...new Map(items.map((item) => [key(item), item])).values(),
];

/** A cluster that, if it's observed, has the readings that a page would. */
export class TrialCluster extends HeadlessCluster {
  private readonly tables = emptyTables();
  private readonly history = new Map<string, ContainerReading[]>();

  readings(): ReadonlyMap<string, Reading> {
    for (const change of this.takeRecords().changes) {
      applyChange(this.tables, change);
      const reading = this.tables.readings.get(change.key) as Reading | undefined;
      if (reading?.type === 'container')
        this.history.set(change.key, [...(this.history.get(change.key) ?? []), reading]);
    }
    return this.tables.readings as ReadonlyMap<string, Reading>;
  }

  streams(): TrafficInspection['streams'] {
    return (this.inspect('users/traffic') as TrafficInspection | undefined)?.streams ?? [];
  }

  source(isObserved: boolean): ClusterSource {
    return {
      list: (kind) => this.objects(resourceOf(kind)),
      nowUs: this.nowUs,
      ...(isObserved && { readings: this.readings() }),
      history: (key) => this.history.get(key) ?? [],
      streams: this.streams().map((one) => withFailures(one, one)),
    };
  }

  whyNotReady(pod: Pod): NotReady {
    const readings = this.readings();
    return whyNotReady(pod, {
      readingOf: (name) => readings.get(`${podKey(pod)}/${name}`) as ContainerReading | undefined,
    });
  }
}

/** A crashing container can be Ready for a few seconds after each start, so the trial doesn't end during those. */
export function waitForCrashes(cluster: TrialCluster): void {
  // A container that ignores SIGTERM stays Ready for its grace period after it has failed its liveness probe.
  const isDoomed = (one: Reading): boolean =>
    one.type === 'probe' &&
    one.probe === 'liveness' &&
    !one.passed &&
    !cluster.whyNotReady((cluster.object(one.about) as Pod) ?? {}).troubled;
  const graceEndUs = cluster.nowUs + 5 * FRESH_US;
  while (cluster.nowUs < graceEndUs && [...cluster.readings().values()].some(isDoomed)) cluster.advance(FRESH_US / 2);
  const endUs = cluster.nowUs + 2 * FRESH_US;
  const isFresh = (one: Reading): boolean =>
    one.type === 'container' && !one.exit && one.startedAtUs > cluster.nowUs - FRESH_US;
  while (cluster.nowUs < endUs && [...cluster.readings().values()].some(isFresh)) cluster.advance(FRESH_US / 2);
}

function limitsOf(
  cluster: TrialCluster,
  pods: readonly Pod[],
  app: AppSummary,
  requestsFail: boolean,
): NonNullable<AppOutcome['limits']> {
  const read: ReadData = (key) => cluster.object(key) && (cluster.object(key)!.data ?? {});
  const isUnexplained = requestsFail && pods.every((pod) => isPodReady(pod as PodObject));
  const asSymptom = ({ status: { ready, state }, exit, crashLog }: ContainerSigns): Symptom | undefined => {
    if (crashLog !== undefined) return { log: crashLog };
    if (ready) return isUnexplained && state?.running ? 'requests' : undefined;
    return (exit ?? state?.running) && exit?.reason !== 'OOMKilled' ? 'stuck' : undefined;
  };
  return pods.flatMap((pod) =>
    cluster.whyNotReady(pod).containers.flatMap((signs) => {
      const container = containersOf(pod.spec!).find(({ name }) => name === signs.status.name)!;
      const symptom = app.simulated.includes(container.image!) && asSymptom(signs);
      const limit = symptom && limitBehind(symptom, pod, container, read);
      return limit ? { image: container.image!, ...limit } : [];
    }),
  );
}

/** What became of an app's requests, and which of its failures may not be its own. */
export function outcomeOf(cluster: TrialCluster, pods: readonly Pod[], app: AppSummary): AppOutcome {
  const streams = cluster.streams();
  const succeeded = streams.reduce((sum, { answered }) => sum + answered, 0);
  const failed = streams.reduce((sum, one) => sum + failuresIn(one), 0);
  return {
    review: reviewApp(new Cluster(cluster.source(true))),
    ...(streams.length > 0 && { requests: { succeeded, failed } }),
    limits: distinctBy(limitsOf(cluster, pods, app, failed > 0), ({ image }) => image),
  };
}
