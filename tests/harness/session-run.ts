import {
  LATEST_VERSION,
  parseScenario,
  type CommandResult,
  type SessionFile,
  type SimulationCommand,
} from '../../src/protocol/index.ts';
import { HeadlessCluster } from '../../src/session/index.ts';

const COMMAND_LIMIT_US = 60_000_000;

/** Replays a session to its playhead and runs it on to `toMs` of virtual time, without a host or a page. */
export function openRun(session: SessionFile, toMs = session.playheadUs / 1000, observe = false) {
  const cluster = new HeadlessCluster(session, { observe });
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

/** Starts a scenario on the latest version. `run` returns a line's standard output, followed by its errors. */
export function openTerminal(settings: object, observe = false) {
  const scenario = parseScenario({ kubernetesVersion: LATEST_VERSION, ...settings });
  if (!scenario.ok) throw new Error(JSON.stringify(scenario));
  const { cluster, answer } = openRun(scenario.value, 30_000, observe);
  const run = (line: string): string => {
    const { stdout, stderr } = answer({ type: 'terminal', terminal: 'test', input: `${line}\n` });
    return stdout + stderr;
  };
  return { cluster, run, wait: (seconds: number) => cluster.advance(seconds * 1_000_000) };
}
