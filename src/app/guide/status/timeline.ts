import { formatDuration, translate, type Language } from '../../i18n/index.ts';
import type { Next } from '../../stage/failures/outage.ts';
import { compact, type Block, type TimelineEntry } from '../document/model.ts';
import type { StatusFacts } from './facts.ts';
import type { Recovery } from './recovery.ts';

const MAX_NAMES = 3;
/** Requests that start to fail this soon after a step are listed with it. */
const SAME_STEP_US = 2_500_000;

/** Counts whole seconds on the clock, so that an object's timestamp and the exact time that follows it agree. */
export const secondsSince = (atUs: number, startUs: number): number =>
  Math.max(0, Math.floor(atUs / 1_000_000) - Math.floor(startUs / 1_000_000));

/** `m:ss`. */
export function formatElapsed(atUs: number, startUs: number): string {
  const seconds = secondsSince(atUs, startUs);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

export const listOf = (names: readonly string[]): string =>
  names.slice(0, MAX_NAMES).join(', ') + (names.length > MAX_NAMES ? ', …' : '');

/** The steps of the failure that the headline is about: what has happened, and the one thing that comes next. */
export function timelineOf({ outage, recovery, hidesPodNames }: StatusFacts, language: Language): Block[] {
  const t = translate('status', language);
  const label = t('timeline.label');
  if (outage) return [{ kind: 'timeline', label, entries: outageEntries(outage, language) }];
  if (!recovery || recovery.stage === 'returning') return [];
  const { replacements } = recovery;
  const names = listOf(replacements.map(({ name }) => name));
  return compact<Block>(
    { kind: 'timeline', label, entries: recoveryEntries(recovery, language) },
    replacements.length > 0 &&
      !hidesPodNames && { kind: 'note', text: t('timeline.newPods', { names, count: replacements.length }) },
  );
}

function recoveryEntries(recovery: Recovery, language: Language): TimelineEntry[] {
  const t = translate('status', language);
  const { node, cause, startUs, notReadyUs, taintedUs, evictedUs, createdUs, readyUs, failingUs, replacements } =
    recovery;
  const count = replacements.length;
  const nodes = listOf([...new Set(replacements.map((pod) => pod.node))].filter(Boolean).sort());
  const servesUsers = recovery.failedRequests !== undefined && recovery.remaining + recovery.evicted > 0;
  const { scheduledUs, deletedByUserUs } = recovery;
  const isScheduledLater = scheduledUs !== undefined && scheduledUs - (createdUs ?? 0) >= SAME_STEP_US;
  const notReady = recovery.isMarkedByUser ? 'markedByUser' : servesUsers ? 'notReadyWithTraffic' : 'notReady';
  const toleration = formatDuration(recovery.tolerationUs ?? 0, language);
  const events = compact<[number, ...(string | false)[]]>(
    [startUs, t(`timeline.start.${cause}`, { node })],
    notReadyUs !== undefined && [notReadyUs, t(`timeline.${cause === 'shutdown' ? 'reported' : notReady}`)],
    taintedUs !== undefined && [taintedUs, t('timeline.tainted', { toleration })],
    evictedUs !== undefined && [evictedUs, t('timeline.evicted', { count: recovery.evicted, toleration })],
    deletedByUserUs !== undefined && [deletedByUserUs, t('timeline.deletedByUser')],
    createdUs !== undefined && [
      createdUs,
      t('timeline.created', { count }),
      nodes !== '' && scheduledUs !== undefined && !isScheduledLater && t('timeline.scheduled', { nodes }),
    ],
    isScheduledLater && [scheduledUs, t('timeline.scheduled', { nodes })],
    readyUs !== undefined && [readyUs, t('timeline.ready', { count })],
  ).sort(([a], [b]) => a - b);
  if (failingUs !== undefined) {
    const after = events.findLastIndex(([atUs]) => atUs <= Math.max(startUs, failingUs));
    if (failingUs - events[after]![0] < SAME_STEP_US) events[after]!.push(t('timeline.requestsFail'));
    else events.splice(after + 1, 0, [failingUs, t('timeline.requestsFail')]);
  }
  const next = nextStep(recovery, language);
  return compact<TimelineEntry>(
    ...events.map(([atUs, ...sentences], index) => ({
      time: formatElapsed(atUs, startUs),
      text: compact(...sentences).join(' '),
      state: next && index === events.length - 1 ? ('current' as const) : ('done' as const),
    })),
    next !== undefined && { time: t('timeline.next'), text: next, state: 'upcoming' },
  );
}

function nextStep(
  { stage, startUs, dueUs, periodUs, remaining, replacements }: Recovery,
  language: Language,
): string | undefined {
  const t = translate('status', language);
  const time = formatElapsed(dueUs ?? 0, startUs);
  if (stage === 'stopping') return t('timeline.willPowerOff');
  if (stage === 'unnoticed')
    return t('timeline.willBeNotReady', { time, latest: formatElapsed((dueUs ?? 0) + periodUs, startUs) });
  if (stage === 'tolerating')
    return dueUs === undefined ? t('timeline.noEviction') : t('timeline.willEvict', { time, count: remaining });
  if (stage !== 'replacing') return undefined;
  if (replacements.length === 0) return t('timeline.willCreate');
  const isScheduled = replacements.every(({ node }) => node !== '');
  return t(isScheduled ? 'timeline.willBeReady' : 'timeline.willSchedule', { count: replacements.length });
}

/** The step that follows each step of an outage. */
const FOLLOWS: Partial<Record<Next, 'taking' | 'down'>> = {
  former: 'taking',
  lease: 'taking',
  ends: 'down',
  exit: 'down',
};

function outageEntries(outage: NonNullable<StatusFacts['outage']>, language: Language): TimelineEntry[] {
  const t = translate('status', language);
  const { component, state, next, startUs, untilUs } = outage;
  const name = component === 'cloud' ? t('outage.cloud') : component;
  const dueTime = startUs !== undefined && untilUs !== undefined && formatElapsed(untilUs, startUs);
  return compact<TimelineEntry>(
    { time: startUs === undefined ? '' : '0:00', text: t(`outage.state.${state}`, { name }), state: 'done' },
    next !== 'spare' && { time: t('timeline.now'), text: t(`outage.step.${next}`), state: 'current' },
    {
      time: dueTime || t('timeline.next'),
      text: t(
        `outage.then.${FOLLOWS[next] ?? (next === 'down' ? 'restored' : next === 'restart' ? 'started' : 'resumed')}`,
      ),
      state: 'upcoming',
    },
  );
}
