import type { LookupTry } from '../../contracts/lookup-note.ts';
import type { DnsAnswer } from '../../contracts/programs.ts';

/** The response to each name that a lookup has tried. Anything but a `DnsAnswer` means that none came. */
export type Responses = Map<string, DnsAnswer | string | undefined>;

/** Describes a lookup's candidate names for observers. */
export const triesOf = (names: readonly string[], responses: Responses): LookupTry[] =>
  names.map((name) => {
    const response = responses.get(name);
    if (typeof response === 'object') return { name, code: response.code, found: response.records.at(-1)?.value };
    return responses.has(name) ? { name, code: 'unanswered' } : { name };
  });
