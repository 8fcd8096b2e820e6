// The packaged server shares this file with the worker (scripts/shared-chunks.json), so it must import only data.
import descriptions from './generated/descriptions.json' with { type: 'json' };

/** The documentation of v1.32, by struct and field. */
export const baseDescriptions: Readonly<Record<string, Readonly<Record<string, string>> | undefined>> = descriptions;
