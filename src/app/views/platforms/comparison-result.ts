import type { MarkRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';

/**
 * The time from power-on until a machine responds again: it boots like a simulated node, and Docker starts the
 * containers with `restart: always`. All times in this file are in virtual µs.
 */
const BACK_US = 7_000_000;
/** The time until a client learns that an address is unreachable. Linux tries three times, a second apart. */
const UNREACHABLE_US = 3_000_000;

/** A period in which a machine doesn't respond. */
export interface Dark {
  readonly fromUs: number;
  readonly untilUs: number;
}

/** A machine that was set up by a Compose file or a deploy script. Its containers never move to another machine. */
export interface Home {
  readonly name: string;
  /** The program that each of its containers runs. */
  readonly holds: readonly string[];
  readonly dark: readonly Dark[];
}

/** The user traffic to one program. */
export interface Asking {
  readonly program: string;
  readonly requestsPerSecond: number;
  readonly sinceUs: number;
}

/** The numbers of answered and failed requests. They are computed from rates, so they can be fractional. */
export interface ComparisonResult {
  readonly answered: number;
  readonly failed: number;
}

/** A machine's downtime, based on its power faults up to `nowUs`. */
export function darkOf(marks: readonly MarkRecord[], nowUs: number): readonly Dark[] {
  const found: Dark[] = [];
  for (const { kind, method, atUs } of marks) {
    if (kind !== 'fault' || atUs > nowUs) continue;
    const last = found.at(-1);
    const isOff = last?.untilUs === Infinity;
    if (method === 'power-off' && !isOff) found.push({ fromUs: atUs, untilUs: Infinity });
    if (method === 'power-on' && isOff) found[found.length - 1] = { ...last!, untilUs: atUs + BACK_US };
  }
  return found;
}

export const isDark = ({ dark }: Home, nowUs: number): boolean =>
  dark.some(({ fromUs, untilUs }) => fromUs <= nowUs && nowUs < untilUs);

/** Assigns replicas to machines round-robin, as a hand-written list would. */
export function spread(programs: readonly { readonly name: string; readonly copies: number }[], machines: number) {
  const lists = Array.from({ length: machines }, (): string[] => []);
  for (const { name, copies } of programs)
    for (let copy = 0; copy < copies; copy++) lists[copy % Math.max(1, machines)]?.push(name);
  return lists;
}

/**
 * The outcomes of the requests that end in (fromUs, toUs]. They are spread evenly over all machines that have the
 * program, even those that are down, because nothing updates that list. A request to a machine that is down fails after
 * `UNREACHABLE_US`.
 */
export function comparisonResultOf(
  homes: readonly Home[],
  users: readonly Asking[],
  fromUs: number,
  toUs: number,
): ComparisonResult {
  let [answered, failed] = [0, 0];
  for (const { program, requestsPerSecond, sinceUs } of users) {
    const asked = homes.filter(({ holds }) => holds.includes(program));
    const [begin, end] = [Math.max(fromUs, sinceUs), toUs];
    for (const { dark } of asked) {
      const perUs = requestsPerSecond / SECOND_US / asked.length;
      answered += perUs * (Math.max(0, end - begin) - overlap(dark, begin, end));
      failed += perUs * overlap(dark, begin - UNREACHABLE_US, end - UNREACHABLE_US);
    }
  }
  return { answered, failed };
}

const overlap = (dark: readonly Dark[], fromUs: number, toUs: number): number =>
  dark.reduce((sum, span) => sum + Math.max(0, Math.min(toUs, span.untilUs) - Math.max(fromUs, span.fromUs)), 0);
