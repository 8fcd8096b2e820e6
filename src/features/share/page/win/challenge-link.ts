import type { Win } from '../../../../app/guide/status/zero/win.ts';
import { shareLink } from '../../../../app/state/session/share-link.ts';
import { pageAddress } from '../../../../app/ui/page-address.ts';
import type { SessionFile } from '../../../../protocol/index.ts';

/**
 * The link that starts its recipient where the user's challenge began, and the `text` that it encodes. It has nothing
 * that came later: no command, slide or other future. Undefined if it would be too long to open.
 */
export async function challengeLink(
  { version, seed, naming, revision, topology, commands, engine }: SessionFile,
  { atUs, first, failed }: Pick<Win, 'atUs' | 'first' | 'failed'>,
): Promise<{ readonly address: string; readonly text: string } | undefined> {
  const playheadUs = atUs - 1;
  // A command that was given while the clock stood at the start is a part of the solution.
  const before = commands.filter((entry) => entry.atUs < playheadUs);
  const session = { version, seed, naming, revision, topology, commands: before, playheadUs, engine };
  const [fragment, toBeat] = [await shareLink(session), first?.failed ?? failed];
  const challenge = `&challenge=zero${toBeat === undefined ? '' : `&beat=${toBeat}`}`;
  return fragment ? { address: pageAddress() + fragment + challenge, text: JSON.stringify(session) } : undefined;
}
