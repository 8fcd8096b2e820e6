// One visit to the page: it takes steps, and remembers what the page said, to compare later moments with.
import { waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import { translate } from '../../src/app/i18n/index.ts';
import { actionsOf } from '../../src/app/state/queries/actions.ts';
import { isPast, isTerminalBusy, store, viewUs } from '../../src/app/state/index.ts';
import type { App } from '../harness/app.tsx';
import { press } from '../harness/app/find.ts';
import { breakStorage } from '../harness/app/storage.ts';
import { hasStalledReplay, stallReplays } from '../harness/app/worker.ts';
import { statusOf } from '../harness/status.ts';
import { checkClaims } from './claims.ts';
import { agree, Finding } from './finding.ts';
import { compareWithKubectl } from './kubectl.ts';
import type { Ledger } from './ledger.ts';
import { Predictions } from './predictions.ts';
import { StepMoments } from './step-moments.ts';
import { checkRequests } from './requests.ts';
import { checkScreen, readScreen } from './screen.ts';

/** Longer than the page's slowest refresh, in real ms. */
const SETTLE_MS = 400;
const MAX_SETTLE_ROUNDS = 30;
/** How long a step plays at Auto tempo, in real ms. Most actions are then still under way. */
const PLAY_MS = 300;
/** A read that takes longer than this in virtual time is waiting for a component that is down. */
const READ_SECONDS = 0.5;

const playback = () => store().playback.getState();

/** Two moments with the same ID have the same seed, topology and commands, and so the same cluster. */
function pastOf(us: number): string {
  const { seed, topology, commands } = store().session.file;
  return JSON.stringify([
    seed,
    topology,
    commands.filter(({ atUs }) => atUs <= us).map(({ atUs, command }) => [atUs, command]),
  ]);
}

/** The facts that depend on how a moment is seen. */
const asIfLive = { isPast: false, commandFailed: false, isSending: false };

/** What must be the same whether a moment is seen live, after rewinding or after a reload. */
async function describeMoment() {
  const { world } = store();
  const { headline, problems, facts } = await statusOf(store(), 'en', {}, asIfLive);
  const isAboutCluster = /^(action|problem|outage|load)$/.test(headline.topic) && !facts.retry;
  return {
    objects: Object.fromEntries(
      [...world.tables.objects].map(([key, { object }]) => [key, object.metadata.resourceVersion]),
    ),
    actions: actionsOf(world),
    requests: store()
      .tallies.between(facts.nowUs - 20_000_000, facts.nowUs)
      .map(({ answered, failed }) => [answered, failed]),
    problems: problems.map(({ id }) => id),
    ...(isAboutCluster && { headline }),
  };
}

export class Visit {
  private readonly app: App;
  private readonly moments = new Map<string, Awaited<ReturnType<typeof describeMoment>>>();
  /** The times that were checked in the open cluster, oldest first. */
  private times: number[] = [];
  private readonly results = new Map<string, unknown>();
  private readonly stepMoments = new StepMoments();
  private readonly predictions = new Predictions();
  private readonly ledger: Ledger;
  private finishReplay: (() => void) | undefined;
  private repairStorage: (() => void) | undefined;

  constructor(app: App, ledger: Ledger) {
    this.app = app;
    this.ledger = ledger;
  }

  /** A replay that this step starts stalls, until `speedUp` or Cancel. */
  slowDown(): void {
    this.finishReplay = stallReplays();
  }

  speedUp(): void {
    this.finishReplay?.();
  }

  get isStorageBroken(): boolean {
    return this.repairStorage !== undefined;
  }

  toggleStorage(): void {
    this.repairStorage = this.repairStorage ? void this.repairStorage() : breakStorage();
  }

  end(): void {
    this.speedUp();
    this.repairStorage?.();
  }

  /** Takes a step while the clock runs, unless the past is shown. */
  async play(run: () => unknown): Promise<void> {
    if (!isPast(playback()) && !hasStalledReplay()) store().clock({ type: 'play' });
    await this.app.wait(50);
    const wasMoment = store().stepView.moment !== undefined;
    const lastNotice = store().notices.getState().notices.at(-1)?.id ?? 0;
    await run();
    await this.app.wait(PLAY_MS);
    const hasForked = store()
      .notices.getState()
      .notices.some(({ key, id }) => key === 'forked' && id > lastNotice);
    if (wasMoment && hasForked) throw new Finding("A step's moment starts no other future", 'a command forked');
  }

  async wait(seconds: number): Promise<void> {
    const toUs = playback().nowUs + seconds * 1_000_000;
    store().clock({ type: 'advance', toUs });
    // A lesson may stop the clock earlier.
    await this.app.wait(100);
    await waitFor(() => expect(playback().nowUs >= toUs || playback().clock.paused).toBe(true));
  }

  /** Shows the moment at which the page was checked this many times ago. */
  rewind(steps: number): void {
    const earlier = this.times.filter((us) => us < viewUs(playback()));
    store().seek(earlier.at(-steps) ?? earlier[0] ?? 0);
  }

  /** With `isUnreadable`, no saved session can be read until the user tries again. */
  async reload(isUnreadable = false): Promise<void> {
    const [{ nowUs }, past] = [playback(), pastOf(playback().nowUs)];
    const isSaved = store().activity.entry === undefined;
    if (isUnreadable) {
      await this.app.finish(store().session.saveNow());
      this.repairStorage = breakStorage(true);
    }
    this.speedUp();
    await this.app.revisit('', 'same tab');
    const isUnread = playback().loading === 'unread';
    if (isUnreadable && !isUnread) throw new Finding("Storage that can't be read isn't empty", 'a cluster opened');
    if (isUnread) {
      this.toggleStorage();
      await press(translate('notices')('tryAgain'));
      await waitFor(() => expect(playback().ready).toBe(true));
    }
    await this.settle();
    if (!isSaved) return;
    agree('A reload keeps the commands', 'log', JSON.parse(pastOf(nowUs)), JSON.parse(past));
    // The clock has run on since the page loaded.
    store().seek(nowUs);
    await this.settle();
    await this.check();
    store().toPresent();
  }

  /** Types a line that only reads, and then compares the stage with kubectl. */
  async read(line: string): Promise<void> {
    const { world, highlight, transcript } = store();
    const state = () => ({
      actions: actionsOf(world).map(({ id }) => id),
      writes: world.userWrites.length,
      activity: store().activity.current.kind,
    });
    const guide = () => JSON.stringify(actionsOf(world).map(({ steps, result }) => [steps.length, result]));
    const [before, records, { listedAction }] = [state(), guide(), highlight.getState()];
    // An earlier command that is still running may write at any time.
    const isIdle = store().session.file.commands.every(
      ({ exitCode, command }) => exitCode !== undefined || command.type === 'fault' || command.type === 'traffic',
    );
    const canCompare = isIdle && !isTerminalBusy(transcript.getState()) && store().activity.entry === undefined;
    store().type(`${line}\n`);
    await this.wait(READ_SECONDS);
    await this.settle();
    if (canCompare) agree('A read changes nothing', line, state(), before);
    if (canCompare && guide() === records && (await this.app.finish(statusOf(store()))).problems.length === 0)
      agree('A read changes nothing', 'the listed action', highlight.getState().listedAction, listedAction);
    await this.askKubectl();
  }

  async askKubectl(): Promise<void> {
    await compareWithKubectl(async () => (await this.wait(READ_SECONDS), this.settle()));
  }

  private async pause(): Promise<void> {
    store().clock({ type: 'pause' });
    await this.app.wait(100);
    // Slow motion can stop between two events of the same microsecond, which the timeline can't return to.
    if (!isPast(playback())) store().clock({ type: 'advance', toUs: playback().nowUs + 1 });
    await this.app.wait(100);
  }

  /** Stops the clock, and lets every part of the page catch up with it. */
  async settle(): Promise<void> {
    for (let round = 0; round < MAX_SETTLE_ROUNDS; round++) {
      if (hasStalledReplay()) return;
      store().replay.pause();
      if (!playback().clock.paused) await this.pause();
      const lastUs = viewUs(playback());
      await this.app.wait(SETTLE_MS);
      const { ready, progress } = playback();
      if (viewUs(playback()) === lastUs && ready && !progress && !store().session.next) return this.speedUp();
    }
    const { clock, ready, progress } = playback();
    throw new Finding('The page comes to rest', JSON.stringify({ clock, ready, progress }));
  }

  /** Throws a `Finding` if the page says something false. Call `settle` first. */
  async check(): Promise<void> {
    const screen = readScreen();
    checkScreen(screen, this.app.errors);
    if (hasStalledReplay()) return;
    this.ledger.check();
    if (store().world.isConcealed || store().largeCluster.exists) return;
    // In a step's moment, the guide is about the present and the stage isn't.
    const cluster = store().stepView.moment ? { ...screen, guide: '' } : screen;
    await this.app.finish(checkClaims(cluster));
    checkRequests(cluster);
    this.stepMoments.check(screen);
    this.checkResults();
    if (!isPast(playback())) this.predictions.check(screen, pastOf);
    await this.checkMoment();
  }

  private checkResults(): void {
    for (const action of actionsOf(store().world)) {
      if (action.closedUs === undefined) continue;
      const id = `${action.id} ${pastOf(action.closedUs)}`;
      if (!this.results.has(id)) this.results.set(id, structuredClone(action));
      agree('A closed record never changes', `action ${action.id}`, action, this.results.get(id));
    }
  }

  private async checkMoment(): Promise<void> {
    const us = viewUs(playback());
    const [id, moment] = [`${us} ${pastOf(us)}`, await this.app.finish(describeMoment())];
    if (!isPast(playback())) this.times = [...this.times.filter((earlier) => earlier < us), us];
    if (!this.moments.has(id)) this.moments.set(id, moment);
    agree('Live, rewound and reloaded agree', `at ${us} µs`, moment, this.moments.get(id));
  }
}
