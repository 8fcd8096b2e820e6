// The page's cluster and texts, in the form that `diagnosis` takes.
import { Cluster, type ClusterSource, resourceOf, type Stream, withFailures } from '../../../../diagnosis/cluster.ts';
import type { Say } from '../../../../diagnosis/words.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { objectOf, objectsOf } from '../../../../read-cluster/objects.ts';
import { type Language, translate } from '../../../i18n/index.ts';
import { failingShare } from '../../../kit/traffic/request-outcomes.ts';
import type { Store } from '../../../state/index.ts';
import { streamsIn } from '../../../state/queries/traffic.ts';
import { isImported } from '../imported.ts';

/** A rule's keys are checked by its ID's type, and its variants by the tests. */
export const sayIn =
  (language: Language): Say =>
  (key, values) =>
    translate('diagnosis', language)(key as 'fixes.quote', { ...values });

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

/** With more pods, the rules take longer than a frame, so they run only every `REUSE_US` or after a command. */
const [MANY_PODS, REUSE_US] = [40, 3 * SECOND_US];
const recent = new WeakMap<Store['world'], { readonly moment: string; readonly cluster: Cluster }>();

/** What an import knows about the open cluster's files. A session has only the objects that were accepted. */
export const importedFiles = { read: (): ClusterSource['files'] => undefined };

/** The cluster at the time being viewed. */
export function clusterAt(store: Store, atUs: number): Cluster {
  const { world, marks, playback, session } = store;
  // Only an import that runs as an app has DNS on its control plane.
  const isApp = session.file.topology.dns === 'control-plane';
  const files = importedFiles.read() ?? (isImported() ? { hasInventedNodes: isApp, isCopy: !isApp } : undefined);
  const moment = JSON.stringify([Math.floor(atUs / REUSE_US), world.userWrites.at(-1), world.filter.namespace, files]);
  const mayReuse = world.ownPods.count('') > MANY_PODS && !playback.getState().clock.paused;
  if (mayReuse && recent.get(world)?.moment === moment) return recent.get(world)!.cluster;
  const list = (kind: string) => objectsOf(world, resourceOf(kind)).map(objectOf);
  const cluster = new Cluster({ list, run: { world, marks, atUs }, streams: streamsAt(store, atUs), files });
  recent.set(world, { moment, cluster });
  return cluster;
}
