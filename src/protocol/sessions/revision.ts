/**
 * The revision of the simulation's rules that new sessions get. A session keeps the revision that it was made with.
 * src/simulation/contracts/leniency.ts lists what differs between them.
 */
export const CURRENT_REVISION = 9;

/** The revision of the last release that didn't record one. It's also the first release with homework. */
export const LAST_UNRECORDED_REVISION = 3;

interface Recording {
  readonly revision?: number | undefined;
  readonly naming: string;
  readonly engine?: { readonly version: string } | undefined;
}

/** The first release had only `drawn` names, and the second one saved its sessions as version 0.1.0. */
function impliedRevision({ naming, engine }: Recording): number {
  if (naming === 'drawn') return 1;
  return engine?.version === '0.1.0' ? 2 : LAST_UNRECORDED_REVISION;
}

/** Gives a session that was saved without a revision the one of the release that made it. */
export const withRevision = <T extends Recording>(
  recording: T,
): Omit<T, 'revision'> & { readonly revision: number } => ({
  ...recording,
  revision: recording.revision ?? impliedRevision(recording),
});
