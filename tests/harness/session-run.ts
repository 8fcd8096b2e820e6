import type { CommandResult, SessionFile, SimulationCommand } from '../../src/protocol/index.ts';
import { HeadlessCluster } from '../../src/session/index.ts';

const COMMAND_LIMIT_US = 60_000_000;

/** Replays a session to its playhead and runs it on to `toMs` of virtual time, without a host or a page. */
export function openRun(session: SessionFile, toMs = session.playheadUs / 1000) {
  const cluster = new HeadlessCluster(session);
  cluster.advanceTo(toMs * 1000);
  /** Runs a command to its end. Throws if that takes more than a minute of virtual time. */
  const answer = (command: SimulationCommand): CommandResult => {
    const result = cluster.finish(cluster.execute(command), COMMAND_LIMIT_US);
    if (!result) throw new Error(`The command didn't finish: ${JSON.stringify(command)}`);
    return result;
  };
  /** Types a line into a terminal and returns its standard output. */
  const shell = (line: string): string => answer({ type: 'terminal', terminal: 'test', input: `${line}\n` }).stdout;
  return { cluster, answer, shell };
}
