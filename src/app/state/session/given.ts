import {
  CURRENT_REVISION,
  thisEngine,
  type LoggedCommand,
  type SessionFile,
  type SimulationCommand,
} from '../../../protocol/index.ts';
import type { Reset, SessionNotice } from './listener.ts';

/** Appends entries to a session's log, and moves the playhead so that a replay reaches the last one. */
export function withCommands(session: SessionFile, entries: readonly LoggedCommand[]): SessionFile {
  const lastUs = entries.at(-1)?.atUs ?? 0;
  return {
    ...session,
    commands: [...session.commands, ...entries],
    playheadUs: Math.max(session.playheadUs, lastUs),
  };
}

/** Records how the command at `index` of the log ended. */
export const withExitCode = (session: SessionFile, index: number, exitCode: number): SessionFile => ({
  ...session,
  commands: session.commands.map((entry, at) => (at === index ? { ...entry, exitCode } : entry)),
});

/** Appends commands that haven't run yet, at the session's current time. */
export function withGiven(session: SessionFile, commands: readonly SimulationCommand[]): SessionFile {
  if (commands.length === 0) return session;
  const atUs = Math.max(session.playheadUs, session.commands.at(-1)?.atUs ?? 0);
  return withCommands(
    session,
    commands.map((command) => ({ atUs, command })),
  );
}

/** The parts of a session that its host doesn't know about. */
export function notesOf({ bookmarks, futures }: SessionFile): Pick<SessionFile, 'bookmarks' | 'futures'> {
  return { ...(bookmarks ? { bookmarks } : {}), ...(futures ? { futures } : {}) };
}

/** The session that a host is running after a reset. */
export function afterReset(before: SessionFile, { seed, naming, revision, topology, log, atUs }: Reset): SessionFile {
  return {
    ...notesOf(before),
    version: 1,
    seed,
    naming,
    revision,
    topology,
    commands: log,
    playheadUs: atUs,
    engine: thisEngine,
  };
}

/** What to tell the user after a reset. `isOpening` is true for the first reset of a session in this browser. */
export function noticesOf(
  { astrayUs: atUs, divergence, revision }: Reset,
  { engine }: SessionFile,
  isOpening: boolean,
): SessionNotice[] {
  return [
    ...(atUs === undefined ? [] : [{ about: 'astray', atUs, engine, divergence } as const]),
    ...(isOpening && revision < CURRENT_REVISION ? [{ about: 'earlier-rules' } as const] : []),
  ];
}
