import type { DnsAnswer, ProgramWait } from '../../contracts/programs.ts';
import type { NetworkIo } from './network-io.ts';
import { triesOf, type Responses } from './lookup-tries.ts';

type Waiting<T> = Generator<ProgramWait, T, unknown>;

const ADDRESS = /^\d{1,3}(\.\d{1,3}){3}$/;
/** The timeout for each DNS query. ATTEMPTS is how often each server is tried. */
const PATIENCE_US = 5_000_000;
const ATTEMPTS = 2;
/** The C library's total timeout. glibc retries once with the unmodified name, while musl fails immediately. */
const GLIBC_US = 20_000_000;
const MUSL_US = 5_000_000;
/** getaddrinfo asks for both. Differs: a lookup's AAAA queries are counted, but not logged. */
export const ADDRESS_TYPES: readonly string[] = ['A', 'AAAA'];

export const usesMusl = (io: NetworkIo): boolean => /(^|\/)(alpine|curl|netshoot)(:|$|@)/.test(io.spec.image);

export interface ResolverSettings {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly ndots: number;
}

/** /etc/resolv.conf as it is now. */
export function settingsOf({ files }: Pick<NetworkIo, 'files'>): ResolverSettings {
  const lines = (files.read('/etc/resolv.conf') ?? '').split('\n').map((line) => line.trim().split(/\s+/));
  const all = (name: string): string[] => lines.filter(([key]) => key === name).flatMap(([, ...values]) => values);
  return {
    servers: all('nameserver'),
    searches: all('search'),
    ndots: Number(/^ndots:(\d+)$/m.exec(all('options').join('\n'))?.[1] ?? '1'),
  };
}

/** Sends one query to one server. Returns its response or the reason for the failure. */
export function* ask(
  io: NetworkIo,
  server: string,
  question: string,
  patienceUs = PATIENCE_US,
): Waiting<DnsAnswer | 'refused' | 'silent'> {
  const answer = yield* io.request(server, 53, 'UDP', question, patienceUs);
  return answer.outcome === 'open' ? (answer.dns ?? 'silent') : answer.outcome === 'refused' ? 'refused' : 'silent';
}

/**
 * Returns the names to query, in order. Source: glibc 2.36 resolv/res_query.c, __res_context_search (behavior only).
 */
export function candidates(name: string, { searches, ndots }: ResolverSettings): string[] {
  if (name.endsWith('.')) return [name];
  const searched = searches.map((domain) => `${name}.${domain}.`);
  return name.split('.').length > ndots ? [`${name}.`, ...searched] : [...searched, `${name}.`];
}

/**
 * Resolves a name as getaddrinfo does: from /etc/hosts, then through DNS. Returns undefined if the name is unknown or
 * the lookup times out.
 */
export function* resolve(
  io: NetworkIo,
  name: string,
  limitUs = usesMusl(io) ? MUSL_US : GLIBC_US,
): Waiting<string | undefined> {
  if (ADDRESS.test(name)) return name;
  const known = (io.files.read('/etc/hosts') ?? '')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .find(([ip, ...names]) => ADDRESS.test(ip) && names.includes(name));
  if (known) return known[0];
  if (io.hasLocalhostDomain && /\.localhost$|(^|\.)localdev\.me$|(^|\.)localtest\.me$/.test(name)) return '127.0.0.1';
  const settings = settingsOf(io);
  const responses: Responses = new Map();
  const ip = yield* tryCandidates(io, name, settings, io.nowUs() + limitUs, responses);
  const tries = triesOf(candidates(name, settings), responses);
  io.noteLookup?.({ host: name, ndots: settings.ndots, types: ADDRESS_TYPES, tries });
  return ip;
}

/** Tries each full name until one has an address, and adds what the server said to `responses`. */
function* tryCandidates(
  io: NetworkIo,
  name: string,
  settings: ResolverSettings,
  untilUs: number,
  responses: Responses,
): Waiting<string | undefined> {
  let names = candidates(name, settings);
  while (names.length > 0) {
    const [question, ...rest] = names;
    const answer = yield* askAll(io, settings.servers, `A ${question}`, untilUs);
    responses.set(question, answer);
    if (typeof answer === 'object') {
      const found = answer.records.find(({ type }) => type === 'A');
      if (found) return (io.noteHost?.({ host: name, ip: found.value }), found.value);
      names = rest;
    } else {
      // After a timeout, only the last candidate is still tried, which is the name as written.
      names = rest.slice(-1);
      if (names.length === 0 || io.nowUs() >= untilUs) {
        io.noteHost?.({ host: name, problem: 'no-dns' });
        io.why('dns.unanswered', { host: name, server: settings.servers.join(', ') });
        return undefined;
      }
    }
  }
  io.noteHost?.({ host: name, problem: 'no-name' });
  return undefined;
}

/** Tries each server in turn, twice. */
function* askAll(
  io: NetworkIo,
  servers: readonly string[],
  question: string,
  untilUs: number,
): Waiting<DnsAnswer | undefined> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    for (const server of servers) {
      const leftUs = untilUs - io.nowUs();
      if (leftUs <= 0) return undefined;
      const patienceUs = leftUs < PATIENCE_US ? leftUs : PATIENCE_US;
      const beganUs = io.nowUs();
      const answer = yield* ask(io, server, question, patienceUs);
      if (typeof answer === 'object') return answer;
      // musl's sockets aren't connected, so it isn't notified that a port is closed and waits for the timeout.
      const restUs = beganUs + patienceUs - io.nowUs();
      if ((answer === 'silent' || usesMusl(io)) && restUs > 0) yield restUs;
    }
  }
  return undefined;
}
