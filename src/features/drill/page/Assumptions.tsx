import { DRILL_LIMITS } from '../logic/types.ts';
import { DEFAULT_STARTUP_SECONDS } from '../../import/logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { formatVirtual, useTexts } from '../../../app/i18n/index.ts';
import type { Report } from './drill.ts';
import { outcomesOf } from './impact.ts';
import { pendingText } from './labels.ts';

/** The distinct start-up times of the session's stand-ins, in seconds and in ascending order. */
function startupSeconds({ commands }: SessionFile): number[] {
  const byImage = new Map<string, number>();
  for (const { command } of commands)
    if (command.type === 'stand-in')
      for (const image of command.images)
        if (command.off) byImage.delete(image);
        else byImage.set(image, command.startupSeconds ?? DEFAULT_STARTUP_SECONDS);
  return [...new Set(byImage.values())].sort((a, b) => a - b);
}

/** What the results depend on, and what the drill leaves out. */
export function Assumptions({ report }: { readonly report: Report }) {
  const { t } = useTexts('drill');
  const { session } = report;
  const startups = startupSeconds(session);
  const races = outcomesOf(report).filter(({ orders }) => orders !== undefined);
  const orders = Math.max(...races.map((race) => race.orders!));
  const runs = Math.max(...races.map((race) => race.runs.length));
  const hasOwnTimings = Object.keys(session.topology.timings ?? {}).length > 0;
  const items = [
    t('assume.copy', { time: formatVirtual(session.playheadUs).slice(0, 8), minutes: DRILL_LIMITS.capSeconds / 60 }),
    startups.length > 0 && t('assume.standIns', { seconds: [...new Set([startups[0], startups.at(-1)])].join('–') }),
    t('assume.probes'),
    t('assume.endpoints'),
    t('assume.requests'),
    t('assume.controlPlane'),
    t('assume.noCloud'),
    t(hasOwnTimings ? 'assume.ownTimings' : 'assume.timings'),
    races.length > 0 ? t('assume.orders', { count: races.length, orders, runs }) : t('assume.oneOrder'),
  ];
  return <ul className="drill__list">{items.map((item) => item && <li key={item}>{item}</li>)}</ul>;
}

/** What was already not Ready, so that nobody blames a failure for it. */
export function AlreadyBroken({ report: { plan } }: { readonly report: Report }) {
  const { t } = useTexts('drill');
  const { services, notReady } = plan!;
  const empty = Object.keys(services).filter((name) => services[name] === 0);
  const pods = notReady.reduce((sum, { count }) => sum + count, 0);
  if (pods + empty.length === 0) return null;
  const parts = [
    ...(pods > 0 ? [t('already.pods', { count: pods })] : []),
    ...(empty.length > 0 ? [t('already.services', { count: empty.length })] : []),
  ];
  return (
    <details className="drill__details">
      <summary>{t('already.summary', { what: parts.join(', ') })}</summary>
      <ul className="drill__list">
        {notReady.map((entry, index) => (
          <li key={index}>{pendingText(t, entry)}</li>
        ))}
        {empty.map((name) => (
          <li key={name}>{t('already.service', { name })}</li>
        ))}
      </ul>
    </details>
  );
}
