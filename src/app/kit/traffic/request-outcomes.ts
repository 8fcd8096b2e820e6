import type { TallyRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';

/** The time span of one bar in the platform comparison, and in the users' chart. */
export const [MARK_US, BAR_US] = [2_000_000, 1_000_000];

/** The outcomes of the requests that ended in one time span. */
export interface Mark {
  /** The span starts after this time. */
  readonly fromUs: number;
  /** Both counts are 0 if there were no requests. */
  readonly answered: number;
  readonly failed: number;
  /** The tallies in the span, each with a sample request. */
  readonly tallies: readonly TallyRecord[];
  /** The answered requests by the CSS color of the version that answered, as far as that is known. */
  readonly byColor?: readonly (readonly [color: string, count: number])[];
}

/**
 * The last `count` spans up to the one that contains `nowUs`, oldest first. Their boundaries are multiples of
 * `spanUs`, so bars don't change as time passes.
 */
export function marksOf(
  tallies: readonly TallyRecord[],
  nowUs: number,
  count: number,
  spanUs = MARK_US,
): readonly Mark[] {
  const last = Math.ceil(nowUs / spanUs) * spanUs;
  const marks = Array.from({ length: count }, (_, index) => ({
    fromUs: last - (count - index) * spanUs,
    answered: 0,
    failed: 0,
    tallies: [] as TallyRecord[],
  }));
  for (const tally of tallies) {
    const mark = marks[count - 1 - Math.floor((last - tally.atUs) / spanUs)];
    if (!mark || tally.atUs > nowUs) continue;
    mark.answered += tally.answered;
    mark.failed += tally.failed;
    mark.tallies.push(tally);
  }
  return marks;
}

/** An outage is over after this long without a failed request. */
const OVER_US = 3_000_000;
/** It is over sooner if the run of successful requests would be less likely than this at the current failure rate. */
const NO_LUCK = 0.001;
/** The failure rate covers at most this much time, so that it stays current. */
export const RECENT_US = 20_000_000;

/**
 * The share of requests that have failed since the first recent failure, from 0 to 1. Undefined if no request has ended
 * recently.
 */
export function failingShare(tallies: readonly TallyRecord[], nowUs: number): number | undefined {
  const recent = tallies.filter(({ atUs }) => atUs > nowUs - RECENT_US && atUs <= nowUs);
  if (!recent.some(({ atUs }) => atUs > nowUs - OVER_US)) return undefined;
  if (!recent.some(({ atUs, failed }) => failed > 0 && atUs > nowUs - OVER_US)) return 0;
  const firstUs = recent.find(({ failed }) => failed > 0)!.atUs;
  // Each Service ends its seconds at its own time, and the others' answers in that second count too.
  const outage = recent.filter(({ atUs }) => atUs > firstUs - SECOND_US);
  const share = shareOf(outage);
  const lastUs = recent.findLast((tally) => tally.failed > 0)!.atUs;
  // Slow responses are no sign that an overload is over.
  const [since] = sumOf(recent.filter(({ atUs, slow }) => atUs >= lastUs + SECOND_US && !slow));
  if ((1 - share) ** since < NO_LUCK || (since >= AFTER_TOTAL_OUTAGE && wasTotal(recent, lastUs))) return 0;
  const fromUs = Math.max(firstUs, nowUs - STEADY_US);
  const latest = recent.filter(({ atUs }) => atUs > fromUs);
  const expected = expectedShare(latest);
  if (!expected || expected === 1) return expected || share;
  const sample = sinceLastChange(outage, latest);
  return couldBeChance(sample, expected) && !failsAtOneNode(sample) ? expected : shareOf(sample);
}

/** This many successful requests in a row end an outage in which none succeeded. */
const AFTER_TOTAL_OUTAGE = 3;

/** Whether the Services that last failed at `lastUs` answered nothing before that. */
function wasTotal(tallies: readonly TallyRecord[], lastUs: number): boolean {
  const failing = new Set(
    tallies.filter(({ failed, atUs }) => failed > 0 && atUs > lastUs - SECOND_US).map(({ service }) => service),
  );
  return !tallies.some(({ service, atUs, answered }) => failing.has(service) && atUs < lastUs && answered > 0);
}

/** Long enough for each of a few endpoints to have had a request. */
const STEADY_US = 4_000_000;

/**
 * If each endpoint fails either all of its requests or none, returns the share that fails on average. The rules pick
 * endpoints at random, so a short sample could say 1 in 2 when one endpoint of three is down.
 */
function expectedShare(tallies: readonly TallyRecord[]): number | undefined {
  let expected = 0;
  for (const name of new Set(tallies.map(({ service }) => service))) {
    const own = tallies.filter(({ service }) => service === name);
    const targets = own.flatMap((tally) => tally.targets ?? []);
    const ipsWith = (outcome: 'answered' | 'failed') => new Set(targets.flatMap((one) => (one[outcome] ? one.ip : [])));
    const [good, bad] = [ipsWith('answered'), ipsWith('failed')];
    if (good.size > 0 && [...bad].some((ip) => ip === '' || good.has(ip))) return undefined;
    expected += totalOf(own) * (bad.size / (good.size + bad.size));
  }
  return expected / totalOf(tallies);
}

/** The end of `tallies` in which no endpoint did the opposite of what it does in `latest`. */
function sinceLastChange(tallies: readonly TallyRecord[], latest: readonly TallyRecord[]): readonly TallyRecord[] {
  const opposites = new Map<string, 'answered' | 'failed'>();
  for (const { service, targets = [] } of latest)
    for (const { ip, failed } of targets) opposites.set(`${service} ${ip}`, failed > 0 ? 'answered' : 'failed');
  const differs = ({ service, targets = [] }: TallyRecord): boolean =>
    targets.some((target) => {
      const opposite = opposites.get(`${service} ${target.ip}`);
      return opposite !== undefined && target[opposite] > 0;
    });
  return tallies.slice(tallies.findLastIndex(differs) + 1);
}

/** Heavy traffic is simulated in batches, so a tally counts as at most this many random choices of an endpoint. */
const MAX_CHOICES = 12;
const MAX_STANDARD_ERRORS = 3;

/**
 * Whether chance explains the difference between the counts and the `expected` share. It doesn't if some endpoints get
 * fewer requests than others.
 */
function couldBeChance(tallies: readonly TallyRecord[], expected: number): boolean {
  const choices = tallies.reduce((sum, { answered, failed }) => sum + Math.min(MAX_CHOICES, answered + failed), 0);
  const standardError = Math.sqrt((expected * (1 - expected)) / choices);
  return Math.abs(shareOf(tallies) - expected) <= MAX_STANDARD_ERRORS * standardError;
}

/** This many sample requests rarely enter at the same node by chance. */
const SAME_NODE_SAMPLES = 10;

/**
 * Whether only requests that enter at one node fail, as when its stale rules choose deleted pods. The number of
 * endpoints then says nothing about the share.
 */
function failsAtOneNode(tallies: readonly TallyRecord[]): boolean {
  const samples = tallies.filter(({ failed }) => failed > 0).map(({ example }) => example);
  const distinct = (field: 'entered' | 'ip'): number => new Set(samples.map((sample) => sample[field])).size;
  return distinct('entered') === 1 && (distinct('ip') > 1 || samples.length >= SAME_NODE_SAMPLES);
}

const shareOf = (tallies: readonly TallyRecord[]): number => sumOf(tallies)[1] / totalOf(tallies);

const totalOf = (tallies: readonly TallyRecord[]): number => sumOf(tallies).reduce((sum, count) => sum + count);

/** The total numbers of answered and failed requests. */
export const sumOf = (
  tallies: readonly Pick<TallyRecord, 'answered' | 'failed'>[],
): readonly [answered: number, failed: number] => [
  tallies.reduce((sum, { answered }) => sum + answered, 0),
  tallies.reduce((sum, { failed }) => sum + failed, 0),
];

/** Text keys for failure rates from one in two to one in five. */
const every = { 2: 'second', 3: 'third', 4: 'fourth', 5: 'fifth' } as const;
export type RequestOutcomes = 'quiet' | 'healthy' | 'none' | 'most' | 'few' | (typeof every)[keyof typeof every];

export function requestOutcomesOf(share: number | undefined): RequestOutcomes {
  if (share === undefined) return 'quiet';
  if (share === 0) return 'healthy';
  if (share === 1) return 'none';
  return share > 0.6 ? 'most' : (every[Math.round(1 / share) as keyof typeof every] ?? 'few');
}
