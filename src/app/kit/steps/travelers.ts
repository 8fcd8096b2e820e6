// Decides what is traveling at the time being viewed.
import {
  carriesPod,
  DELIVERY,
  isWorker,
  leadOf,
  legAt,
  type MessageRecord,
  type TripRecord,
} from '../../../protocol/index.ts';
import { showsRemains, shownAction } from './useShownAction.ts';
import { lastAction } from '../../state/queries/actions.ts';
import { isPast, viewUs, type Store } from '../../state/index.ts';

/** Something that is drawn on its way, or where it has stopped. */
export interface Traveler {
  /** Stays the same while it travels. */
  readonly id: string;
  readonly trip: TripRecord;
  readonly delivery: MessageRecord | undefined;
  /** How many pods of its group travel with it, including its own. */
  readonly count: number;
  /** Whether those pods have different owners, so that no workload's name fits them all. */
  readonly isMixed?: boolean;
  readonly isLead: boolean;
  /** Whether it's one of several copies that go to different receivers. */
  readonly isCopy?: boolean;
  /** Whether it's a pod on its first leg from the scheduler's queue. */
  readonly isLeaving?: boolean;
  /** `stopped` is what remains after the trip has failed. */
  readonly phase: 'unnamed' | 'moving' | 'failing' | 'stopped';
}

/** At a higher speed, a trip takes less than two frames and would only flicker. */
const MAX_SPEED = 0.05;
/** A failure that left the cluster unchanged is shown for this long. */
const REFUSAL_US = 20_000_000;

function isSlow({ playback, replay }: Store): boolean {
  const state = playback.getState();
  const { mode, paused, speed } = state.clock;
  if (!isPast(state)) return paused || speed <= MAX_SPEED;
  return mode !== 'fixed' || state.fixedSpeed <= MAX_SPEED || !replay.playing.getState();
}

/** The time at which travelers are drawn. A story holds its message at the receiver while it tells what that does. */
export function travelUs({ playback, storyPlayer }: Store): number {
  const us = viewUs(playback.getState());
  const { message } = storyPlayer.state.getState().scene ?? {};
  return message && message.kind !== 'watch' ? Math.max(message.sentUs, Math.min(us, message.receivedUs - 1)) : us;
}

export const messagesOf = ({ legs, deliveries }: TripRecord): MessageRecord[] => [...legs, ...deliveries];

/** The trips whose travelers are drawn on their way. */
export function shownTrips(store: Store): TripRecord[] {
  const { trips, motion, highlight, storyPlayer } = store;
  if (!motion.drawn.trips || store.isInClass || store.world.isConcealed) return [];
  const moving = trips.at(travelUs(store)).filter(({ key }) => store.world.filter.shows(key));
  if (moving.length === 0) return moving;
  const { awaitsAnswer, asksForActor, isAsking, previousSlideUs, moment } = highlight.getState();
  if (asksForActor) return moving;
  if (moment) return moving.filter(({ group }) => group === moment.trip?.group || group === moment.from?.trip?.group);
  const { scene, story } = storyPlayer.state.getState();
  const { change, live, shown, open } = store.deck.state.getState();
  if (shown && !scene && !story && (live ? isSlow(store) : change && open)) return moving;
  if (awaitsAnswer || (isAsking && !scene)) return [];
  if (scene) return moving.filter((trip) => messagesOf(trip).some(({ id }) => id === scene.message.id));
  // A slide is about the state at its moment.
  const isOnSlide = previousSlideUs !== undefined && !store.replay.playing.getState();
  return story || isOnSlide || !isSlow(store) ? [] : moving;
}

/** The latest trip that failed, as long as nothing has been done since and it still couldn't arrive. */
function stoppedTrip(store: Store, us: number): TripRecord | undefined {
  const { trips, world } = store;
  const recent = trips.upTo(us);
  const trip = recent.findLast(({ failure, endUs = Infinity }) => failure && endUs <= us);
  if (!trip || trip.episode !== recent.at(-1)!.episode || (lastAction(world, us)?.atUs ?? 0) > trip.endUs!)
    return undefined;
  if (!showsRemains(store, 'traces') || store.isInClass) return undefined;
  // The lane stays free for the travelers that follow, as a dead node's replacements do.
  const { result, wait } = lastAction(world, us) ?? {};
  if (!recent.at(-1)!.failure && !result && !wait?.obstacle && wait?.kind !== 'requests') return undefined;
  const { actor, atUs } = trip.failure!;
  if (trip.legs.length < DELIVERY) return us - atUs < REFUSAL_US ? trip : undefined;
  const isAbsent = actor.endsWith('/kubelet') || world.get('actors', actor)?.state !== 'running';
  return isAbsent && world.object(trip.key) ? trip : undefined;
}

function phaseOf({ failure, legs, cargo }: TripRecord, us: number): Traveler['phase'] {
  if (failure && us >= failure.atUs) return 'failing';
  return cargo.type === 'new-pod' && !cargo.pod.name && us < (legs[1]?.sentUs ?? Infinity) ? 'unnamed' : 'moving';
}

/** The deliveries that are on their way. Of those to every kube-proxy, only the workers' are drawn. */
function deliveriesAt(store: Store, { deliveries, cargo, failure }: TripRecord, us: number): MessageRecord[] {
  const isDrawn = ({ to }: MessageRecord): boolean =>
    cargo.type !== 'endpoints' || isWorker(store.world.get('machines', to.split('/')[0]!));
  return failure ? deliveries.slice(0, 1) : deliveries.filter((one) => isDrawn(one) && us < one.receivedUs);
}

/** The same for the pods of one owner, also before they have names. */
const familyOf = ({ cargo, key }: TripRecord): string => ('pod' in cargo && cargo.pod.generateName) || key;

/** Pods that left together are one traveler until their ways part. Of the other trips, only the lead is drawn. */
export function travelersOf(store: Store): Traveler[] {
  const us = travelUs(store);
  const trips = shownTrips(store);
  const lead = leadOf(trips);
  const found = new Map<string, Traveler>();
  for (const trip of trips.filter((one) => one === lead || carriesPod(one))) {
    const isDelivered = legAt(trip, us) === DELIVERY;
    const isLeaving = trip.cargo.type === 'binding' && legAt(trip, us) === 0;
    for (const delivery of isDelivered ? deliveriesAt(store, trip, us) : [undefined]) {
      const place = `${trip.group} ${delivery?.to}`;
      const known = found.get(place);
      const isCopy = delivery !== undefined && trip.deliveries.length > 1 && !delivery.to.endsWith('/kubelet');
      const id = isCopy ? `${trip.id} ${delivery.to}` : String(trip.id);
      const traveler = { id, trip, delivery, count: 1, isLead: trip.group === lead?.group, isCopy, isLeaving };
      const isMixed = known !== undefined && (known.isMixed === true || familyOf(known.trip) !== familyOf(trip));
      found.set(
        place,
        known ? { ...known, count: known.count + 1, isMixed } : { ...traveler, phase: phaseOf(trip, us) },
      );
    }
  }
  const stopped = stoppedTrip(store, us);
  const remains = stopped && { id: String(stopped.id), trip: stopped, delivery: undefined, count: 1, isLead: false };
  return [...(remains ? [{ ...remains, phase: 'stopped' } as const] : []), ...found.values()];
}

/** Whether anything is or will soon be drawn in the API server's lane, which then leaves out its description. */
export function usesLane(store: Store): boolean {
  const action = shownAction(store, 'steps');
  const isUnderWay = action && !action.result && action.params['fault'] === undefined && store.motion.drawn.trips;
  return isUnderWay || store.highlight.getState().selectedStep !== undefined || travelersOf(store).length > 0;
}

export const isServer = (actor: string): boolean => actor.endsWith('/kube-apiserver');
