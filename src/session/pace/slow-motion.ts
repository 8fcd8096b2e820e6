import { givenBefore, type LoggedCommand } from '../../protocol/index.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';

/** The real ms that one command gets. Its first messages would use them all, so decisions have their own share. */
const SHARES = { messages: 2_000, decisions: 2_200 };
/** A command that comes this soon after slow motion has interrupted it. */
const INTERRUPTS_US = 500_000;

const isPowerOff = ({ command }: LoggedCommand): boolean => command.type === 'fault' && command.fault === 'power-off';

/** Whether the latest command is the demo shop's first power failure. */
const isOpening = ({ log, cluster: { topology } }: RunningSession): boolean =>
  log.findIndex(isPowerOff) === log.length - 1 && givenBefore({ commands: log, topology }) > 0;

/** A node is marked NotReady within this time, unless the control plane is down too. */
const UNNOTICED_US = 60_000_000;
/** The start of the wait for the eviction, in which its reason is read. Without trips, its decisions take longer. */
const READING_US = { withTrips: 16_000_000, without: 6_000_000 };

/** Whether the guide explains a wait of the opening's power failure. Someone who drained a node first knows them. */
export function isOpeningExplained(run: RunningSession, drawsTrips: boolean): boolean {
  const { log, cluster, observer } = run;
  if (cluster.topology.storm || !isOpening(run)) return false;
  const [{ atUs, command }, { latest }] = [log.at(-1)!, observer.highlights];
  const noticedUs = latest?.kind === 'why' ? latest.atUs : Infinity;
  const readingUs = drawsTrips ? READING_US.withTrips : READING_US.without;
  const untilUs = noticedUs < atUs + UNNOTICED_US ? noticedUs + readingUs : atUs + UNNOTICED_US;
  if (cluster.nowUs > untilUs || command.type !== 'fault') return false;
  // An etcd member's machine is no node, so there is nothing to notice.
  const node = cluster.object(`nodes/${[command.target].flat()[0]}`);
  return !!node && !node.spec?.unschedulable;
}

/** Limits how long a command's effects play slower than 1× in free play. The opening has no limit. */
export class SlowMotion {
  private run: RunningSession | undefined;
  private commands = 0;
  private leftMs: typeof SHARES | undefined;
  private nowUs = 0;
  private spentAtUs = -Infinity;

  /** Call this before each turn. A command that interrupts slow motion ends it, and gets none of its own. */
  look(run: RunningSession): void {
    const command = run.log.at(-1);
    this.nowUs = run.cluster.nowUs;
    if (run !== this.run) this.spentAtUs = -Infinity;
    else if (run.log.length === this.commands) return;
    [this.run, this.commands] = [run, run.log.length];
    if (!command || isOpening(run)) this.leftMs = undefined;
    else this.leftMs = command.atUs - this.spentAtUs < INTERRUPTS_US ? { messages: 0, decisions: 0 } : { ...SHARES };
  }

  /** Spends real time from a share. Returns false if it's used up. */
  spend(share: keyof typeof SHARES, elapsedMs: number): boolean {
    if (this.leftMs && (this.leftMs[share] -= elapsedMs) <= 0) return false;
    this.spentAtUs = this.nowUs;
    return true;
  }
}
