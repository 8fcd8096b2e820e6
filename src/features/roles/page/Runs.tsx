import { useMemo, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import { formatElapsed } from '../../../app/guide/document/elapsed.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { failedIn, periodOf } from '../../lesson/logic/index.ts';
import { activePlayer, RequestBars, textIn } from '../../lesson/page/index.ts';
import { runEvents } from '../logic/run-events.ts';
import './runs.css';

const TICKS_US = [5, 10, 30, 60, 120, 300, 1_200].map((seconds) => seconds * SECOND_US);
const MAX_TICKS = 7;

interface RunProps {
  readonly name: string;
  readonly fromUs: number;
  readonly toUs: number;
  readonly spanUs: number;
}

function Run({ name, fromUs, toUs, spanUs }: RunProps) {
  const { t } = useTexts('roles');
  const { world, tallies } = store();
  const events = useMemo(() => runEvents(world.between(fromUs, toUs)), [world, fromUs, toUs]);
  const counts = tallies.between(fromUs, toUs);
  const shares = events.map(({ atUs }) => (atUs - fromUs) / spanUs);
  // Near the right edge, labels go to the left of their lines.
  const isLate = (atUs: number): boolean => shares.at(-1)! > 0.6 && atUs - fromUs > spanUs * 0.25;
  const early = events.filter(({ atUs }) => !isLate(atUs)).length;
  return (
    <div className="runs__run" role="group" aria-label={name}>
      <p data-failing={failedIn(counts) > 0}>
        <b>{name}</b> <span>{t('runs.failed', { count: failedIn(counts) })}</span>
      </p>
      {/* Labels form stairs, so that none crosses another's line. */}
      <ul style={{ '--rows': Math.max(1, events.length) } as CSSProperties}>
        {events.map(({ kind, atUs, ...values }, at) => (
          <li
            key={kind}
            data-late={isLate(atUs)}
            style={
              {
                '--at': `${(100 * (atUs - fromUs)) / spanUs}%`,
                '--rows': at < early ? early - at : at + 1,
              } as CSSProperties
            }
          >
            <b>{formatElapsed(atUs - fromUs, 0)}</b> {t(`runs.${kind}`, values)}
          </li>
        ))}
        {events.length === 0 && world.earliestUs <= fromUs && <li>{t('runs.waited')}</li>}
      </ul>
      <RequestBars counts={counts} fromUs={fromUs} spanUs={spanUs} />
    </div>
  );
}

/** Covers the stage in a step with `runs`: the learner's and Kubernetes' answer to each failure, on one time axis. */
export function Runs() {
  const { t } = useTexts('roles');
  const language = useLanguage();
  const { player } = useStore(activePlayer);
  const at = useStore(store().lesson, ({ step }) => step);
  if (!player?.visits[at]) return null;
  const { lesson, visits } = player;
  const period = (id: string) => {
    const index = lesson.steps.findIndex((step) => step.id === id);
    const { fromUs, toUs } = periodOf(lesson, visits, index);
    return { fromUs, toUs: Math.min(toUs, visits[index + 1]!.us) };
  };
  return (
    <section className="runs" aria-label={t('runs.label')} tabIndex={0}>
      {lesson.steps[at]!.runs?.map(({ yours, kubernetes }, index) => {
        const [own, other] = [period(yours), period(kubernetes)];
        const spanUs = Math.max(1, own.toUs - own.fromUs, other.toUs - other.fromUs);
        const tickUs = TICKS_US.find((us) => spanUs / us < MAX_TICKS) ?? spanUs;
        return (
          <figure key={index}>
            <figcaption>{textIn(lesson, language).steps[at]!.runs?.[index]}</figcaption>
            <Run name={t('you')} {...own} spanUs={spanUs} />
            <Run name={t('runs.kubernetes')} {...other} spanUs={spanUs} />
            <p className="runs__axis" aria-hidden="true">
              {Array.from({ length: Math.floor(spanUs / tickUs) + 1 }, (_, tick) => (
                <span key={tick} style={{ left: `${(100 * tick * tickUs) / spanUs}%` }}>
                  {formatElapsed(tick * tickUs, 0)}
                </span>
              ))}
            </p>
          </figure>
        );
      })}
      <p className="runs__legend">{t('runs.legend')}</p>
    </section>
  );
}
