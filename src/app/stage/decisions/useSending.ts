// A component records a decision when its write has been answered. Until then, its card says what the traveler is for.
import { leadOf, startOf, type MarkRecord, type ObjectRecord, type TripRecord } from '../../../protocol/index.ts';
import { keyOf, nameIn } from '../../../read-cluster/objects.ts';
import { isActive } from '../../../read-cluster/pods.ts';
import { podsOf } from '../../../read-cluster/workloads.ts';
import { useTexts, type Translate } from '../../i18n/index.ts';
import { type Marks, type Store, useAppStore, type World } from '../../state/index.ts';
import { useIsMarked } from '../steps/marked.ts';
import { tripOf } from '../../kit/steps/select-step.ts';
import { idOf } from '../../kit/steps/steps.ts';
import { useStageValue } from '../../kit/steps/useShownAction.ts';
import { imageText } from '../desired-state/ImageField.tsx';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { shownTrips } from '../../kit/steps/travelers.ts';
import type { DecisionText } from './Decision.tsx';

type T = Translate<'mechanism'>;

/** Some decisions are recorded just before their write is sent. */
const SAME_MOMENT_US = 5_000;

/** In a rollout, a ReplicaSet's counts differ from its Deployment's, so this adds the image that they are about. */
export function withImage(counts: string, set: ObjectRecord | undefined): string {
  const total = set?.object.metadata.annotations?.['deployment.kubernetes.io/desired-replicas'];
  if (!set || total === undefined || Number(total) === set.object['spec'].replicas) return counts;
  return `${counts} (${imageText(set.object['spec'].template.spec.containers[0].image)})`;
}

/** What a ReplicaSet's controller compared before it asked for a pod. */
function comparisonOf({ key, cargo }: TripRecord, world: World, t: T): string | undefined {
  const [owner] = 'pod' in cargo ? (cargo.pod.ownerReferences ?? []) : [];
  const set = owner?.kind === 'ReplicaSet' && world.object(`replicasets/${key.split('/')[1]}/${owner.name}`);
  if (!set) return undefined;
  const others = podsOf(world, set).filter((pod) => keyOf(pod) !== key && isActive(pod));
  const counts = { desired: set.object['spec'].replicas, actual: others.length };
  return withImage(t('controller.replicaset.created-pod.finding', counts), set);
}

/** Without `world`, it leaves out what the component found, which may no longer be so. */
function textOf(trip: TripRecord, world: World | undefined, t: T): DecisionText | undefined {
  const { cargo, key } = trip;
  const name = shortPodName(nameIn(key));
  const controller = (kind = ''): string => t('sending.controller', { kind });
  switch (cargo.type) {
    case 'replicas':
      return {
        title: controller(cargo.kind === 'ReplicaSet' ? 'Deployment' : 'HPA'),
        action: t('sending.replicas', { count: cargo.replicas }),
      };
    case 'new-pod':
      return {
        title: controller(cargo.pod.ownerReferences?.[0]?.kind),
        finding: world && comparisonOf(trip, world, t),
        action: t('sending.create'),
      };
    case 'binding':
      return { title: name, action: t('sending.bind', { node: cargo.node }) };
    case 'deletion':
      if (cargo.isEviction) return { title: t('controller.tainteviction.title'), action: t('sending.evict', { name }) };
      // Its owner's controller or a garbage collector deletes a pod, and only the decision says which.
      return { title: '', action: t('sending.delete', { name }) };
    case 'endpoints':
      return { title: controller('EndpointSlice'), action: t('sending.endpoints', { count: cargo.ready }) };
    case 'not-ready':
      return { title: t('controller.nodelifecycle.title'), action: t('sending.notReady', { name }) };
    default:
      return undefined;
  }
}

/** The controller that decided to delete a pod, or '' if it hasn't said so yet. */
function deleterOf(trip: TripRecord, marks: Marks, t: T): string {
  const mark = marks
    .about(trip.key)
    .findLast(({ method }) => /\.deleted(-pod)?$/.test(method) && !method.startsWith('kubelet'));
  return mark ? t(`controller.${mark.method.split('.')[0] as 'replicaset'}.title`, { defaultValue: '' }) : '';
}

/** The trip of the write that the selected step made. */
function selectedTrip(store: Store): TripRecord | undefined {
  if (store.stepView.moment) return store.stepView.moment.trip;
  const { action: id, id: step } = store.highlight.getState().selectedStep ?? {};
  const action = id === undefined ? undefined : store.world.get('actions', String(id));
  const selected = action?.steps.find((one) => idOf(one) === step);
  return selected && tripOf(store, selected);
}

/**
 * What a controller manager or a scheduler is sending, unless its `latest` decision already says so, or what it sent in
 * the selected step. `id` is that of the trip.
 */
export function useSending(actor: string, latest: MarkRecord | undefined): (DecisionText & { id: number }) | undefined {
  const { t } = useTexts('mechanism');
  const { world, marks } = useAppStore();
  const isOwn = ({ isFollower, legs, cargo }: TripRecord): boolean =>
    (!isFollower || cargo.type === 'binding') && legs[0]!.from === actor;
  const moving = useStageValue((store) => leadOf(shownTrips(store).filter(isOwn)));
  const selected = useStageValue(selectedTrip);
  const trip = moving ?? (selected && isOwn(selected) ? selected : undefined);
  const isMarked = useIsMarked(actor);
  if (!trip || !isMarked || (latest?.about === trip.key && latest.atUs >= startOf(trip) - SAME_MOMENT_US))
    return undefined;
  const text = textOf(trip, moving && world, t);
  return text && { ...text, title: text.title || deleterOf(trip, marks, t), id: trip.id };
}
