import type { DnsAnswer, DnsRecord, ProgramIo, ProgramWait } from '../../contracts/programs.ts';
import { ask, candidates, settingsOf } from './resolver.ts';
import { triesOf, type Responses } from './lookup-tries.ts';

type Waiting<T> = Generator<ProgramWait, T, unknown>;

const ADDRESS = /^(\d+)\.(\d+)\.(\d+)\.(\d+)$/;

export const plain = (name: string): string => name.replace(/\.$/, '');
export const isAddress = (text: string): boolean => ADDRESS.test(text);
/** `10.96.0.1` → `1.0.96.10.in-addr.arpa.` */
export const reverseName = (ip: string): string => `${ip.split('.').reverse().join('.')}.in-addr.arpa.`;

/** A DNS response and the name that was queried. */
export interface Found {
  readonly name: string;
  readonly answer: DnsAnswer;
}

/**
 * Queries one server with each domain of the search list until a name resolves. Returns the last response if none does.
 */
export function* search(
  io: ProgramIo,
  server: string,
  type: string,
  name: string,
): Waiting<Found | 'refused' | 'silent'> {
  const settings = settingsOf(io);
  const names = candidates(name, settings);
  const responses: Responses = new Map();
  let last: Found | 'refused' | 'silent' = 'silent';
  for (const one of names) {
    const answer = yield* ask(io, server, `${type} ${one}`);
    responses.set(one, answer);
    last = typeof answer === 'string' ? answer : { name: one, answer };
    if (typeof answer === 'string' || answer.records.length > 0) break;
  }
  io.noteLookup?.({ host: name, ndots: settings.ndots, types: [type], tries: triesOf(names, responses) });
  return last;
}

/** Looks up an address's name, without the trailing dot. Returns undefined if it has none. */
export function* nameBehind(io: ProgramIo, server: string, ip: string): Waiting<string | undefined> {
  const answer = yield* ask(io, server, `PTR ${reverseName(ip)}`);
  const found = typeof answer === 'string' ? undefined : answer.records.find(({ type }) => type === 'PTR');
  return found && plain(found.value);
}

export const addressesIn = ({ records }: DnsAnswer): readonly string[] =>
  records.filter(({ type }: DnsRecord) => type === 'A').map(({ value }) => value);
