import type { LoggedCommand, SessionFile } from './session-file.ts';

/** A log entry as it was before its command ended. Use this to compare logs. */
export const withoutExitCode = ({ atUs, command }: LoggedCommand): LoggedCommand => ({ atUs, command });

/** Removes what a replay is compared with. Call this when you change a session's seed or earlier commands. */
export const withoutOutcomes = ({ arrivesAt: _, ...session }: SessionFile): SessionFile => ({
  ...session,
  commands: session.commands.map(withoutExitCode),
});
