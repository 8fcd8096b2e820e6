import { randomBytes } from 'node:crypto';
import type { RoundId, ShopEntry, ShopsMoment, ShopsView } from '../../../../protocol/host/class-shops.ts';
import type { ApplyCommand, TrafficCommand } from '../../../../protocol/commands/commands.ts';
import type { ServerHost } from '../../../../hosts/node/server-host.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { linesFor } from '../../logic/shops/controls.ts';
import { lateResult } from '../../logic/shops/judge.ts';
import { MAX_SHOPS, ROUNDS } from '../../logic/shops/rounds.ts';
import { shopManifest } from '../../logic/shops/shop-manifest.ts';
import type { Classroom } from '../classroom.ts';
import { type Polls, voterOf } from '../polls.ts';
import type { ClassStore } from '../state.ts';
import { createQuota, failureCommands, roundSession, sendUsers, startsFailure } from './commands.ts';
import { COMPUTER_PLAYERS, computerMove } from './computer-players.ts';
import { ShopMonitor, sinceFailure } from './monitor.ts';
import { ShopReader } from './read-shops.ts';
import { beforeFailure, isOver, resultOf, triesOf, endOf, NO_SHOPS, pollOf, type RoundRecord } from './record.ts';
import { filesToCopy } from './files.ts';

const MEASURE_EVERY_US = SECOND_US / 2;
const RECORD_EVERY_US = 2 * SECOND_US;
/** A round begins when every shop is up, or after this long. */
const MAX_STARTUP_US = 90 * SECOND_US;
const COMPUTER_MOVES_AT_ONCE = 3;

type Player = Pick<ShopEntry, 'id' | 'name' | 'isComputer'>;

/**
 * "Keep your shop alive". Each round replaces the server's cluster, so terminals, kubeconfigs and `--data` work as
 * always. The routes check that a method is called only in a phase that allows it.
 */
export class ShopActivity {
  /** Called when a view may have changed. */
  onChange: (() => void) | undefined;
  private readonly host: ServerHost;
  private readonly classroom: Classroom;
  private readonly store: ClassStore;
  private readonly polls: Polls;
  private monitor = new ShopMonitor();
  private reader: ShopReader | undefined;
  /** The shops for which a set-up command is running. */
  private readonly creating = new Set<string>();
  private isLoading = false;
  private wasPaused = false;

  constructor(host: ServerHost, classroom: Classroom, polls: Polls) {
    this.host = host;
    this.classroom = classroom;
    this.store = classroom.store;
    this.polls = polls;
    this.afterReset();
  }

  /** Undefined while the activity isn't running. */
  get phase(): ShopsView['phase'] | undefined {
    const { shops } = this.store.state;
    if (!shops) return undefined;
    if (this.isLoading) return 'loading';
    if (!this.hasCluster) return 'interrupted';
    if (!shops.failure) return 'prepare';
    return isOver(this.store.state) ? 'result' : 'failure';
  }

  /** Starts a round with new shops, and resolves when they're up. */
  start(round: RoundId, isRehearsal = this.store.state.shops?.isRehearsal ?? false): Promise<void> {
    const { host, store } = this;
    const beforeShops = store.state.beforeShops ?? { session: host.run.session(), speed: host.speed, paused: host.paused };
    const seed = `shops-${randomBytes(6).toString('hex')}`;
    return this.load(async () => {
      store.update({ beforeShops, shops: { isRehearsal, round, seed, attempt: 1, tries: triesOf(store.state) }, shopMoments: [] });
      await this.keepingFiles(() => host.restart(roundSession(seed)));
      host.setSpeed(1);
      host.play();
      const untilUs = host.nowUs + MAX_STARTUP_US;
      const isUp = ({ id }: Player): boolean => this.monitor.latest?.shops[id]?.health === 'up';
      await this.advanceWhile(() => host.nowUs < untilUs && !this.players.every(isUp));
    });
  }

  /** Closes the predictions, locks the shops and causes the round's failure. */
  fail(node: string): void {
    const moment = this.measure();
    const ids = Object.keys(moment.shops).filter((id) => !lateResult(id, moment));
    const failure = ids.map((id) => [id, { setup: this.reader!.setup(id), requests: this.reader!.requests(id)!.total }] as const);
    const shops = { ...this.record, failure: Object.fromEntries(failure) };
    this.store.update({ shopMoments: [sinceFailure(moment, shops)], shops });
    this.polls.open(pollOf(shops), 2, true);
    for (const command of failureCommands(shops.round, ids, node)) void this.host.execute(command);
    this.host.play();
  }

  /** Runs the rest of the failure as fast as possible. */
  skip(): Promise<void> {
    return this.advanceWhile(() => this.phase === 'failure');
  }

  /** Returns to just before the failure. No object is lost, because the shops have been locked since then. */
  again(): Promise<void> {
    const { host } = this;
    const { log } = host.run;
    const index = log.findIndex(startsFailure);
    const toUs = log[index]!.atUs;
    return this.load(async () => {
      await this.keepingFiles(() => host.fork(toUs, { toUs, commands: log.slice(0, index) }));
      host.play();
    });
  }

  /** Brings back the cluster that the class had before. */
  end(): Promise<void> {
    const { host, store } = this;
    const { session, speed, paused } = store.state.beforeShops!;
    return this.load(async () => {
      if (!(await this.keepingFiles(() => host.restart(session)))) return;
      store.update(NO_SHOPS);
      host.setSpeed(speed);
      if (paused) host.pause();
      else host.play();
    });
  }

  /** Call this when a run starts. */
  afterReset(): void {
    this.monitor = new ShopMonitor();
    this.reader = undefined;
    this.creating.clear();
    if (this.hasCluster) {
      const { record, store, host } = this;
      const shopMoments = store.state.shopMoments.filter(({ atUs }) => atUs <= host.nowUs);
      const isUndone = record.failure && !host.run.log.some(startsFailure);
      store.update(isUndone ? { shops: beforeFailure(store.state), shopMoments: [] } : { shopMoments });
      this.polls.open(pollOf(this.record), 2, this.record.failure !== undefined);
      this.measure();
    }
    if (this.phase) this.onChange?.();
  }

  /** Call this often. It measures the shops, and creates those that are missing. */
  update(): void {
    if (!this.hasCluster) return;
    const { host, store } = this;
    if (host.paused === this.wasPaused && host.nowUs < this.monitor.latest!.atUs + MEASURE_EVERY_US) return;
    this.wasPaused = host.paused;
    const moment = this.measure();
    for (const player of this.players) this.supply(player);
    if (this.phase === 'prepare' && this.record.isRehearsal) this.moveComputerPlayers();
    if (this.phase === 'failure') {
      const { shopMoments } = store.state;
      const dueUs = Math.min(shopMoments.at(-1)!.atUs + RECORD_EVERY_US, endOf(this.record, shopMoments));
      if (moment.atUs >= dueUs) store.update({ shopMoments: [...shopMoments, sinceFailure(moment, this.record)] });
    }
    this.onChange?.();
  }

  /** The failure so far, for one student or else for the teacher. */
  history(student?: string): ShopsMoment[] {
    return this.store.state.shopMoments.map((moment) => visibleTo(student, moment));
  }

  /** The view of one student, or else of the teacher. */
  view(student?: string): ShopsView | undefined {
    const { phase, record, reader } = this;
    if (!phase || (phase === 'interrupted' && student)) return undefined;
    const { shopMoments } = this.store.state;
    const now = visibleTo(student, this.monitor.latest ?? { atUs: 0, nodes: [], shops: {} });
    return {
      round: record.round,
      attempt: record.attempt,
      phase,
      isPaused: this.host.paused,
      poll: pollOf(record),
      entries: this.players.filter(({ id }) => id === (student ?? id)).map((player) => this.entryOf(player)),
      moment: phase === 'result' ? visibleTo(student, shopMoments.at(-1)!) : sinceFailure(now, record),
      tries: student ? [] : triesOf(this.store.state),
      failedAtUs: shopMoments[0]?.atUs,
      ...(student && reader && { yaml: reader.yaml(student) }),
    };
  }

  private get record(): RoundRecord {
    return this.store.state.shops!;
  }

  private get hasCluster(): boolean {
    return this.store.state.shops?.seed === this.host.seed;
  }

  private get players(): readonly Player[] {
    const students = this.store.state.students.map(({ id, name }) => ({ id, name, isComputer: false }));
    return [...(this.record.isRehearsal ? COMPUTER_PLAYERS : []), ...students].slice(0, MAX_SHOPS);
  }

  private entryOf(player: Player): ShopEntry {
    const { id } = player;
    const { failure, previous } = this.record;
    const { shopMoments } = this.store.state;
    const choice = this.polls.choiceOf(pollOf(this.record), voterOf(id));
    const setup = failure?.[id]?.setup ?? (this.reader?.exists(id) ? this.reader.setup(id) : undefined);
    const late = failure && lateResult(id, shopMoments[0]!);
    const result = late ?? resultOf(this.store.state, id);
    return { ...player, setup, predictsUp: choice === undefined ? undefined : choice === 0, result, previous: previous?.[id] };
  }

  private measure(): ShopsMoment {
    this.reader = new ShopReader(this.host.run.cluster, this.record.round);
    return this.monitor.measure(this.reader, this.players.map(({ id }) => id), this.host.nowUs);
  }

  /** Takes a shop one step further: its namespace, its quota, its objects, and its users once it can serve them. */
  private supply({ id, isComputer }: Player): void {
    if (this.creating.has(id)) return;
    const { round } = this.record;
    const run = (command: ApplyCommand | TrafficCommand): void => {
      this.creating.add(id);
      void this.host.execute({ ...command, isSetup: true }).then(() => this.creating.delete(id));
    };
    if (!this.classroom.isSetUp(id)) return void (isComputer && this.classroom.setUp(id));
    const quota = this.host.run.cluster.object(`resourcequotas/${id}/shop`);
    if (!quota) return run(createQuota(round, id));
    // The quota controller's first count would miss a pod that is being created.
    if (!quota.status?.used || this.reader!.requests(id)) return;
    if (!this.reader!.exists(id)) return run({ type: 'apply', namespace: id, manifest: shopManifest(round) });
    if (this.monitor.canServe(id)) run(sendUsers(id, ROUNDS[round].rate));
  }

  private moveComputerPlayers(): void {
    const { round, attempt } = this.record;
    const poll = pollOf(this.record);
    const waiting = COMPUTER_PLAYERS.filter(({ id }) => this.polls.choiceOf(poll, voterOf(id)) === undefined);
    for (const player of waiting.slice(0, COMPUTER_MOVES_AT_ONCE)) {
      const { change, predictsUp } = computerMove(round, attempt, COMPUTER_PLAYERS.indexOf(player));
      for (const line of linesFor(change)) void this.host.execute({ type: 'kubectl', line: `${line} -n ${player.id}`, isSetup: true });
      this.polls.answer(poll, voterOf(player.id), predictsUp ? 0 : 1, player.id);
    }
  }

  private async advanceWhile(isWanted: () => boolean): Promise<void> {
    while (this.hasCluster && isWanted()) {
      await this.host.advanceBy(SECOND_US);
      this.update();
    }
  }

  private async load(work: () => Promise<void>): Promise<void> {
    this.isLoading = true;
    this.onChange?.();
    try {
      await work();
    } finally {
      this.isLoading = false;
      this.onChange?.();
    }
  }

  /** Replaces the run, and copies the files in students' terminals to the new one. False if that was canceled. */
  private async keepingFiles(replace: () => Promise<unknown>): Promise<boolean> {
    const { host } = this;
    const before = host.run;
    await replace();
    if (host.run === before) return false;
    this.classroom.deleteRemoved();
    for (const { id: as } of this.store.state.students) {
      const files = filesToCopy(as, before.cluster, host.run.cluster);
      if (files.length > 0) void host.execute({ type: 'write-files', as, files });
    }
    return true;
  }
}

function visibleTo(student: string | undefined, moment: ShopsMoment): ShopsMoment {
  if (student === undefined) return moment;
  const own = moment.shops[student];
  return { ...moment, shops: own ? { [student]: own } : {} };
}
