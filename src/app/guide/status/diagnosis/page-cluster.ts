// Runs the table of mistakes on the page's cluster, and says which of the guide's problems a mistake is the cause of.
import { createStore } from 'zustand/vanilla';
import {
  Cluster,
  type ClusterSource,
  objectKeyOf,
  resourceOf,
  type Stream,
  withFailures,
} from '../../../../diagnosis/cluster.ts';
import { isImmutable, type Mistake, objectsIn, type RuleId } from '../../../../diagnosis/model.ts';
import type { Say } from '../../../../diagnosis/words.ts';
import { memoized } from '../../../../protocol/collections.ts';
import type { ContainerReading, Reading } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { objectOf, objectsOf } from '../../../../read-cluster/objects.ts';
import { type Language, translate } from '../../../i18n/index.ts';
import { failingShare } from '../../../kit/traffic/request-outcomes.ts';
import type { Store } from '../../../state/index.ts';
import { streamsIn } from '../../../state/queries/traffic.ts';
import { recordingOf } from '../../../../world/recording.ts';

/** A rule's keys are checked by its ID's type, and its variants by the tests. */
export const sayIn =
  (language: Language): Say =>
  (key, values) =>
    translate('mistakes', language)(key as 'fixes.quote', { ...values });

/** Agrees with the stage. The tallies don't tell apart the hosts of one Service, so the last second does that. */
function streamsAt({ world, tallies }: Store, nowUs: number): Stream[] {
  const [streams, recent] = [streamsIn(world), tallies.between(nowUs - 10 * SECOND_US, nowUs)];
  return streams.map((stream) => {
    const isSame = ({ service, port }: Stream): boolean => service === stream.service && port === stream.port;
    const share = failingShare(recent.filter(isSame), nowUs);
    if (!share) return stream;
    return streams.filter(isSame).length > 1
      ? withFailures(stream, stream.last)
      : { ...stream, fails: share < 1 ? 'some' : 'all' };
  });
}

function readCluster(store: Store, nowUs: number, files?: ClusterSource['files']): Cluster {
  const { world } = store;
  return new Cluster({
    list: (kind) => objectsOf(world, resourceOf(kind)).map(objectOf),
    nowUs,
    readings: world.tables.readings as ReadonlyMap<string, Reading>,
    history: (key) =>
      recordingOf(world)
        .versions<ContainerReading>('readings', key, nowUs)
        .flatMap(({ record }) => record ?? []),
    streams: streamsAt(store, nowUs),
    files,
  });
}

/** With more pods, the rules take longer than a frame, so they run only every `REUSE_US` or after a command. */
const [MANY_PODS, REUSE_US] = [40, 3 * SECOND_US];
const recentIn = memoized(
  (_: Store['world']) => new Map<string, { readonly moment: string; readonly cluster: Cluster }>(),
);

/** The cluster at the time being viewed. */
export function clusterAt(store: Store, nowUs: number, files?: ClusterSource['files']): Cluster {
  const { world, playback } = store;
  const [recent, key] = [recentIn(world), Object.keys(files ?? {}).join()];
  const moment = JSON.stringify([Math.floor(nowUs / REUSE_US), world.userWrites.at(-1), world.filter.namespace, files]);
  const mayReuse = world.ownPods.count('') > MANY_PODS && !playback.getState().clock.paused;
  if (!mayReuse || recent.get(key)?.moment !== moment)
    recent.set(key, { moment, cluster: readCluster(store, nowUs, files) });
  return recent.get(key)!.cluster;
}

export const keysOf = (mistake: Mistake): string[] => objectsIn(mistake).map(objectKeyOf);

const STARTING = /^(claim|configMap|secret|volume|tinyLimit|cannotStart|notReady|failed|crash)/;
const RUNNING = /^(cannotStart|oomKilled|liveness|failed|completes|crash|readiness|notReady)/;

/** The guide's causes for a pod that a mistake with each symptom can be behind. */
const POD_CAUSES: Partial<Record<string, RegExp>> = {
  noPods: /^(quota|admission)$/,
  pending: /^(claim|resources|taint|nodeSelector|affinity|unschedulable)$/,
  cannotStart: STARTING,
  ...Object.fromEntries(['restarts', 'notReady', 'podFailed', 'jobFailed', 'forbidden'].map((one) => [one, RUNNING])),
};

const OWN_CAUSES: Partial<Record<RuleId, RegExp>> = {
  image: /^image$/,
  selector: /^(selector|targetPort)$/,
  targetPort: /^(targetPort|noEndpoints)$/,
  wideSelector: /^(targetPort|notListening)$/,
  loopback: /^(targetPort|notListening)$/,
  routePort: /^servicePort$/,
  addressPort: /^(servicePort|targetPort)$/,
  missingObject: /^noService$/,
};

/** These name no object of the mistake, so it's enough that the mistake makes requests fail. */
const UNPLACED_CAUSES: readonly (readonly [cause: RegExp, rule: RegExp])[] = [
  [/^policy$/, /^policy$/],
  [/^unknownName$/, /^(host|serviceName)$/],
  [/^(noRoute|httpError)$/, /^(missingObject|gateway|rewrite|backendProtocol|routePort|hidingMount)$/],
  [/^(recovering|unknown)$/, /./],
];

export function isBehind(
  mistake: Mistake,
  { cause, keys }: { readonly cause: string; readonly keys: readonly string[] },
): boolean {
  const { rule, symptom = '' } = mistake;
  if (
    symptom &&
    UNPLACED_CAUSES.some(([causes, rules]) => causes.test(cause) && rules.test(rule)) &&
    /requests|call|^(policy|host)/i.test(`${rule} ${symptom}`)
  )
    return true;
  return (
    [POD_CAUSES[symptom], OWN_CAUSES[rule]].some((causes) => causes?.test(cause)) &&
    keysOf(mistake).some((key) => keys.includes(key))
  );
}

export const isOnlyMissing = ({ rule, variant, sides, symptom }: Mistake): boolean =>
  symptom !== 'noPods' &&
  (sides.length === 1 || variant === 'workload') &&
  /^(missingObject|selector|host)$/.test(rule);

/** The object to correct, unless the API server wouldn't let that field change. */
export const editableKeyOf = ({ sides: [side = {}] }: Mistake): string | undefined =>
  side.object && !isImmutable(side) && !/^metadata,name/.test(String(side.field))
    ? objectKeyOf(side.object)
    : undefined;

/** What an import knows about the open cluster's files. A session has only the objects that were accepted. */
export const importedFiles = createStore<ClusterSource['files']>()(() => undefined);
