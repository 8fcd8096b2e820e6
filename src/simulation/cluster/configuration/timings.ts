import { type TimingField, timingFields, type TimingName } from '../../../protocol/scenarios/timings.ts';
import { parseGoDuration, quote } from '../../apimachinery/go-format.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { durationError, type Flags } from './flags.ts';
import type { ComponentTimings } from './kubeadm-components.ts';
import { StartError } from './messages.ts';
import type { Settings } from './settings-file.ts';

type Name = keyof ComponentTimings;

const fields: Readonly<Record<Name, TimingField>> = {
  ...timingFields,
  notReadyTolerationSeconds: {
    ...timingFields.podEvictionTolerationSeconds,
    flag: '--default-not-ready-toleration-seconds',
  },
};

/** The other name of a timing that is both a flag and a field of the configuration file. */
const aliases: { readonly [Timing in Name]?: string } = {
  leaderElectLeaseDurationMs: 'leaderElection.leaseDuration',
  leaderElectRenewDeadlineMs: 'leaderElection.renewDeadline',
  leaderElectRetryPeriodMs: 'leaderElection.retryPeriod',
  iptablesMinSyncPeriodMs: '--iptables-min-sync-period',
  ipvsMinSyncPeriodMs: '--ipvs-min-sync-period',
};

const ELECTED = ['kube-controller-manager', 'kube-scheduler'];

const timingsOf = (component: string): Name[] =>
  (Object.keys(fields) as Name[]).filter(
    (name) =>
      fields[name].component === component ||
      (fields[name].component === 'leader election' && ELECTED.includes(component)),
  );

const spellingsOf = (name: Name): string[] => [fields[name].flag, aliases[name] ?? []].flat();

export const isTimingFlag = (component: string, flag: string): boolean =>
  timingsOf(component).some((name) => spellingsOf(name).includes(`--${flag}`));

/**
 * Reads the timings that a component's flags and configuration file set. A value outside the range that a scenario
 * allows is replaced by the nearest one, with a note. Throws `StartError`.
 */
export function readTimings(
  component: string,
  flags: Flags,
  file: Settings | undefined,
  onNote: (note: string) => void,
): ComponentTimings {
  // kube-proxy ignores its flags if it has a file.
  const ownFlags = component === 'kube-proxy' && file ? [] : [...flags];
  const settings = new Map([...(file ?? []), ...ownFlags.map(([flag, text]) => [`--${flag}`, text] as const)]);
  const timings: { [Timing in Name]?: number } = {};
  for (const name of timingsOf(component)) {
    const spelling = spellingsOf(name).find((one) => settings.has(one));
    if (spelling === undefined) continue;
    const { unit, least, most } = fields[name];
    const text = settings.get(spelling)!;
    const wanted = numberIn(spelling, text, unit);
    const value = (timings[name] = Math.min(Math.max(wanted, least), most));
    if (value !== wanted)
      onNote(notSimulatedNote(`${component}'s ${spelling}=${text}`, `it uses ${`${value} ${unit}`.trim()}`));
  }
  checkElection(timings);
  return timings;
}

function numberIn(name: string, text: string, unit: TimingField['unit']): number {
  const number = unit === 'ms' ? Math.round((parseGoDuration(text) ?? NaN) / 1_000) : Number(text);
  if (!Number.isNaN(number)) return number;
  throw new StartError(`${name}: ${unit === 'ms' ? durationError(text) : `${quote(text)} isn't a number`}`);
}

/** Source: client-go v0.32 tools/leaderelection/leaderelection.go, NewLeaderElector. */
function checkElection(timings: ComponentTimings): void {
  const of = (name: TimingName): number => timings[name] ?? timingFields[name].usual;
  const invalid = (reason: string): StartError => new StartError(`couldn't create leader elector: ${reason}`);
  if (of('leaderElectLeaseDurationMs') <= of('leaderElectRenewDeadlineMs'))
    throw invalid('leaseDuration must be greater than renewDeadline');
  if (of('leaderElectRenewDeadlineMs') <= 1.2 * of('leaderElectRetryPeriodMs'))
    throw invalid('renewDeadline must be greater than retryPeriod*JitterFactor');
}
