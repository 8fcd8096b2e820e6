import { isPod, MAX_DETAILED_PODS, type Cargo, type TripRecord } from '../../../../protocol/records/trips.ts';
import type { ApiRequest } from '../../../apimachinery/request.ts';
import { isMessage, type MarkSpan, type MessageSpan, type Span } from '../../../engine/index.ts';
import { isUp } from '../actions/components.ts';
import type { Write } from '../actions/ledger.ts';
import type { ActionRecorder } from '../actions/recorder.ts';
import type { ObservedCluster } from '../observed-cluster.ts';
import { isUser, requestBehind } from '../user-writes.ts';
import { cargoOf, isWrite, receiversOf } from './cargo.ts';
import { Trip } from './trip.ts';

/** Pods that leave within this time of the first one travel too. Later ones only repeat what it has shown. */
const BURST_US = 30_000;
const MAX_IN_BURST = 8;
/** A replay sends only its latest trips. */
const MAX_UNSENT = 400;
const SYSTEM = /^kube-/;
const AUTHORS = /\/(kube-controller-manager|kube-scheduler|kubelet)$/;

/** Trips with the same stage show the same thing. */
function stageOf(cargo: Cargo, isByUser: boolean): string {
  if (cargo.type === 'endpoints') return `endpoints ${cargo.isMore}`;
  return cargo.type === 'object' ? `${cargo.verb} ${cargo.kind}` : `${cargo.type} ${isByUser}`;
}

const topicOf = (cargo: Cargo): string =>
  cargo.type === 'object'
    ? `${cargo.verb} ${cargo.kind}`
    : cargo.type === 'replicas'
      ? `scale ${cargo.isMore ? 'up' : 'down'}`
      : cargo.type;

/** An episode shows this many of the user's own writes. */
const MAX_USER_STAGES = 3;

/** Joins the messages of an action's writes into trips, while they are sent. It doesn't affect the simulation. */
export class TripTracker {
  /** Counts the trips and their legs, so that a turn can end when there is a new one. */
  news = 0;
  episode = 0;
  private topic = '';
  private isNewCommand = false;
  private pods = 0;
  private open: Trip[] = [];
  private unsent: Trip[] = [];
  /** The episode's trips, by stage. */
  private readonly stages = new Map<string, Trip[]>();
  private readonly cluster: ObservedCluster;
  private readonly actions: ActionRecorder;

  constructor(cluster: ObservedCluster, actions: ActionRecorder) {
    this.cluster = cluster;
    this.actions = actions;
  }

  /** Whether the cluster is small enough for trips. */
  get isOn(): boolean {
    return this.pods <= MAX_DETAILED_PODS;
  }

  onCommand(): void {
    this.isNewCommand = true;
  }

  /** Takes an API request that was just sent, or a response. */
  onExchange(span: MessageSpan, body: unknown): void {
    if (!this.isOn) return;
    if (span.kind === 'request' && span.to.endsWith('/kube-apiserver')) this.onRequest(span, body as ApiRequest);
    else if (span.kind === 'response')
      this.open.find(({ id }) => id === span.cause)?.onResponse(span, (body as { code?: number } | null)?.code);
  }

  onSpan(span: Span): void {
    if (!isMessage(span)) return this.onMark(span);
    if (this.open.length === 0) return;
    const { engine } = this.cluster;
    const request = span.method === 'etcd Txn' ? requestBehind(engine, span.cause) : undefined;
    for (const trip of this.open) {
      const isTaken =
        span.kind === 'watch'
          ? trip.onWatch(span, engine.trace.get(span.cause))
          : trip.id === request?.id && trip.onStore(span);
      if (isTaken) this.news++;
    }
    this.settle();
  }

  onCommit({ key, resource, object, before, span }: Write): void {
    if (resource === 'pods') this.pods += Number(object !== null) - Number(before !== null);
    if (this.open.length === 0) return;
    const request = requestBehind(this.cluster.engine, span);
    const trip = this.open.find(({ id }) => id === request?.id);
    if (!trip?.isAbout(key)) return;
    const receivers = receiversOf({ cargo: trip.cargo, isByUser: isUser(request!.from) }, key, object);
    const absent = receivers[0] && this.absentOf(receivers[0]);
    trip.onCommit(key, { span, atUs: this.cluster.nowUs, receivers, absent });
  }

  /** The trips that haven't ended, oldest first. */
  underWay(): TripRecord[] {
    this.settle();
    return this.open.map((trip) => trip.record());
  }

  /** The trips that have started or changed since the last call. */
  take(): TripRecord[] {
    this.settle();
    const records = this.unsent.map((trip) => trip.record());
    this.unsent = [...this.open];
    return records;
  }

  private settle(): void {
    if (this.open.length === 0) return;
    const { nowUs, assembly } = this.cluster;
    for (const trip of this.open) trip.settle(nowUs, (actor) => isUp(assembly.actors.get(actor)));
    this.open = this.open.filter(({ endUs = Infinity }) => nowUs < endUs);
  }

  /** The actor that should get a watch event and can't. */
  private absentOf(receiver: string): string | undefined {
    const { components } = this.actions;
    if (receiver.endsWith('/kubelet')) return components.isSilent(receiver.split('/')[0]!) ? receiver : undefined;
    if (receiver === 'kube-proxy' || components.hasLeader(receiver as 'kube-scheduler')) return undefined;
    return `${this.cluster.assembly.apiserver.machine.name}/${receiver}`;
  }

  private onMark({ kind, method }: MarkSpan): void {
    if (kind === 'fault') this.beginEpisode(method);
    else if (kind === 'command' && method.startsWith('traffic ')) this.beginEpisode('load');
  }

  private beginEpisode(topic: string): void {
    this.episode++;
    this.topic = topic;
    this.isNewCommand = false;
    this.stages.clear();
  }

  private onRequest(span: MessageSpan, request: ApiRequest): void {
    const isByUser = isUser(span.from);
    if (!isByUser && !(this.actions.hasUnclosed && AUTHORS.test(span.from))) return;
    if (!isByUser && SYSTEM.test(request.namespace ?? '')) return;
    if (!isWrite(request) || request.resource === 'events' || (isByUser && !this.actions.isRecorded(span.id))) return;
    const cargo = cargoOf({ request, stored: this.cluster.object(span.about), isByUser });
    if (!cargo) return;
    if (isByUser && this.isNewCommand) this.beginEpisode(topicOf(cargo));
    const stage = stageOf(cargo, isByUser);
    const earlier = this.stages.get(stage) ?? [];
    if (!this.isNews(cargo, earlier, span.sentUs)) return;
    const last = earlier.at(-1);
    const group = last && span.sentUs < last.legs[0]!.receivedUs ? last.group : span.id;
    const { episode, topic } = this;
    const trip = new Trip(span, { episode, topic, isFollower: last !== undefined, group, cargo });
    this.stages.set(stage, [...earlier, trip]);
    this.open.push(trip);
    if (this.unsent.push(trip) > 2 * MAX_UNSENT) this.unsent = this.unsent.slice(-MAX_UNSENT);
    this.news++;
  }

  /** Whether a trip shows something that its episode hasn't shown yet, or belongs to the first burst of pods. */
  private isNews(cargo: Cargo, [first, ...others]: readonly Trip[], nowUs: number): boolean {
    // A controller tries again at once after a refusal.
    if (first?.failure?.reason === 'refused') return false;
    if (first) return isPod(cargo) && others.length + 1 < MAX_IN_BURST && nowUs - first.legs[0]!.sentUs < BURST_US;
    const shown = [...this.stages.values()].map(([trip]) => trip!.cargo.type);
    if (cargo.type === 'object') return shown.filter((type) => type === 'object').length < MAX_USER_STAGES;
    // A deleted pod leaves its Service while its replacement travels, which is the one to follow.
    return cargo.type !== 'endpoints' || cargo.isMore || !shown.includes('deletion');
  }
}
