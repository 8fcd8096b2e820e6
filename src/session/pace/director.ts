import type { Cargo, Direction, PaceMessage, TripRecord } from '../../protocol/index.ts';
import type { Highlight } from '../../simulation/cluster/observe/highlights.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';
import { beatOf, type Beat, type Emphasis } from './emphasis.ts';

/** A command's effect plays at least this long, which covers a request and its response. */
const LEAST_EFFECT_US = 100_000;
/** It also plays while the command runs in a terminal, for at most this long. */
const COMMAND_US = 90_000_000;
/** A rush ends after this much real time, however far it got. */
const RUSH_MS = 2_000;
/** Events of one cue that are closer than this share a beat, such as the creation of three replicas. */
const SAME_MOMENT_US = 100_000;
/** Real ms for a cue's first message to arrive, and for each later one. */
const FLIGHT_MS = 600;
const REPEATED_FLIGHT_MS = 300;

const STARTS = ['kube-scheduler.bound', 'kubelet.started-container', 'kubelet.ready'];
/** The decisions that each kind of trip carries out or leads to. A cue for one of them follows the trip. */
const DECISIONS: Partial<Record<Cargo['type'], readonly string[]>> = {
  'new-pod': [...['replicaset', 'statefulset', 'daemonset', 'job'].map((name) => `${name}.created-pod`), ...STARTS],
  binding: STARTS,
  deletion: ['replicaset.deleted-pod', 'statefulset.deleted-pod', 'tainteviction.evicted', 'kubelet.killing'],
  replicas: ['deployment.scaled', 'horizontalpodautoscaler.rescaled'],
};

/** The subjects that such a decision can have: the object, or a pod's owner. */
function subjectsOf({ key, cargo }: TripRecord): string[] {
  if (!('pod' in cargo)) return [key];
  const { namespace, name, generateName, ownerReferences = [] } = cargo.pod;
  const owners = ownerReferences.map((owner) => `${owner.kind.toLowerCase()}s/${namespace}/${owner.name}`);
  return [`pods/${namespace}/${name ?? generateName}`, ...owners];
}

interface ArmedCue {
  readonly expression: RegExp;
  readonly limit: number;
  played: number;
  quietUntilUs: number;
}

function flightOf(latencyUs: number, isRepeated: boolean): Beat {
  const holdMs = isRepeated ? REPEATED_FLIGHT_MS : FLIGHT_MS;
  return { holdMs, lingerMs: 0, holdSpeed: Math.min(1, latencyUs / holdMs / 1_000) };
}

/** Follows a page's `PaceMessage`s: decides whether the clock rests or races, and which events get a beat. */
export class Director {
  direction: Direction | undefined;
  private readonly emphasis: Emphasis;
  private cues: ArmedCue[] = [];
  /** The IDs of the trips that a cue has asked for. They are followed to their end, also under the next direction. */
  private readonly followed = new Set<number>();
  private run: RunningSession | undefined;
  private commands = 0;
  private commandUs = -Infinity;
  private effectUntilUs = 0;
  private nextEffectUs = 0;
  private nextRushUs = 0;
  private rushUs = 0;
  private rushMs = 0;

  constructor(emphasis: Emphasis) {
    this.emphasis = emphasis;
  }

  get isRushing(): boolean {
    return this.rushMs > 0;
  }

  /** Whether anything can play slowly. */
  get hasCues(): boolean {
    return this.cues.length > 0 && !this.isRushing;
  }

  receive(message: Extract<PaceMessage, { type: 'rush' | 'effect' | 'direct' }>): void {
    if (message.type === 'rush') this.nextRushUs = message.forUs;
    else if (message.type === 'effect') this.nextEffectUs = message.forUs;
    else this.direct(message.direction ?? undefined);
  }

  private direct(direction: Direction | undefined): void {
    this.direction = direction;
    this.commandUs = -Infinity;
    this.effectUntilUs = this.nextEffectUs = this.rushMs = 0;
    this.listen();
    // The beat of what completed a task goes on into the wait after it.
    if (!direction || direction.restSpeed !== undefined || direction.skips) this.emphasis.clear();
    this.arm();
  }

  private listen(): void {
    if (this.run) this.run.observer.highlights.listener = this.direction && this.listener;
  }

  private arm(): void {
    this.cues = (this.direction?.cues ?? []).map(({ pattern, limit }) => ({
      expression: new RegExp(pattern),
      limit,
      played: 0,
      quietUntilUs: 0,
    }));
  }

  /** Call this before each turn. Returns whether a command was given since the last call. */
  look(run: RunningSession): boolean {
    const isSameRun = run === this.run;
    const hasCommand = isSameRun && run.log.length > this.commands;
    [this.run, this.commands] = [run, run.log.length];
    this.listen();
    if (!isSameRun) [this.commandUs, this.effectUntilUs, this.rushMs] = [-Infinity, 0, 0];
    if (!isSameRun) this.followed.clear();
    this.effectUntilUs = Math.max(this.effectUntilUs, run.cluster.nowUs + this.nextEffectUs);
    this.nextEffectUs = 0;
    if (!hasCommand) return false;
    this.commandUs = run.log.at(-1)!.atUs;
    [this.rushUs, this.rushMs, this.nextRushUs] = [this.nextRushUs, this.nextRushUs > 0 ? RUSH_MS : 0, 0];
    if (this.isRushing) this.emphasis.clear();
    this.arm();
    return true;
  }

  /** Spends real time on a rush, and ends it when its work is done. */
  spend(elapsedMs: number, nowUs: number, isCalm: boolean): void {
    this.rushMs = isCalm || nowUs >= this.commandUs + this.rushUs ? 0 : this.rushMs - elapsedMs;
  }

  /** The speed at which the clock rests, or undefined while it races. */
  restSpeed({ nowUs, hasBusyTerminal }: RunningSession['cluster'], isCalm: boolean): number | undefined {
    const isRunning = nowUs - this.commandUs < (hasBusyTerminal ? COMMAND_US : LEAST_EFFECT_US);
    const isTakingEffect = isRunning || (nowUs < this.effectUntilUs && !isCalm);
    return this.isRushing || isTakingEffect ? undefined : this.direction?.restSpeed;
  }

  /** Whether a trip plays slowly under the direction. */
  readonly wants = (trip: TripRecord): boolean => {
    if (this.direction?.skips) return false;
    const events = (DECISIONS[trip.cargo.type] ?? []).flatMap((name) =>
      subjectsOf(trip).map((about) => ['why', name, about, '', ''].join('\t')),
    );
    const asks = ({ expression, played, limit }: ArmedCue): boolean =>
      played < limit && events.some((fields) => expression.test(fields));
    if (this.hasCues && this.cues.some(asks)) this.followed.add(trip.id);
    return this.followed.has(trip.id);
  };

  private readonly listener = (event: Highlight): void => {
    if (!this.hasCues) return;
    const { kind, name, about, from = '', to = '', atUs, latencyUs } = event;
    const fields = [kind, name, about, from, to].join('\t');
    const cue = this.cues.find(({ expression }) => expression.test(fields));
    if (!cue || cue.played >= cue.limit || atUs < cue.quietUntilUs) return;
    const isRepeated = cue.played++ > 0;
    cue.quietUntilUs = atUs + (latencyUs ?? SAME_MOMENT_US);
    this.emphasis.start(latencyUs === undefined ? beatOf(event, isRepeated) : flightOf(latencyUs, isRepeated));
  };
}
