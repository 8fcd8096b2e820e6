import { useStore } from 'zustand';
import { BARS_AFTER, BARS_BEFORE, barsAround, type Bar } from '../../../../app/guide/status/zero/traffic.ts';
import type { Win } from '../../../../app/guide/status/zero/win.ts';
import { formatDuration, formatNumber, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { BAR_US } from '../../../../app/kit/traffic/request-outcomes.ts';
import { failingShareAround, Marks } from '../../../../app/kit/traffic/Strip.tsx';
import { store } from '../../../../app/state/index.ts';

/** A chart's size in its own units. The style sheet stretches it. */
const [WIDTH, HEIGHT] = [680, 48];

/** The two numbers, the users' requests in both runs, and what the user changed. */
export function Runs({ win }: { readonly win: Win }) {
  const { t } = useTexts('win');
  const language = useLanguage();
  const { tallies } = store();
  // The last seconds of the user's run may still be coming in.
  useStore(tallies.version);
  const { first, faultUs, untilUs, node, isShutdown, changes } = win;
  const [before, spanUs] = [first?.failed ?? win.failed, first?.spanUs ?? BAR_US];
  const { count = 0, afterUs = 0 } = first?.unlisted ?? {};
  const time = formatDuration(Math.round(afterUs / BAR_US) * BAR_US, language);
  return (
    <>
      <p className="win__row win__event">
        <span>{t(isShutdown ? 'shutDown' : 'lostPower', { node })}</span>
        <span>Kubeglass</span>
      </p>
      <h2 className="win__score">
        {before !== undefined && <b className="win__before">{formatNumber(before)}</b>}
        {before !== undefined && <span className="win__arrow"> → </span>}
        <b>0</b> <span>{t('failedRequests')}</span>
      </h2>
      {first && <Run name={t('firstRun')} note={count > 0 ? t('keptUsing', { count, time }) : ''} bars={first.bars} />}
      <Run name={t('yourRun')} note={t('allAnswered')} bars={barsAround(tallies, faultUs, spanUs, untilUs)} />
      <ul className="win__changes" aria-label={t('changes')}>
        {changes.map(({ text, isCommand }, index) => (
          <li key={index} className={isCommand ? 'mono' : undefined}>
            {text}
          </li>
        ))}
      </ul>
      <p className="win__key">{t('key', { time: formatDuration(spanUs, language) })}</p>
    </>
  );
}

function Run({ name, note, bars }: { readonly name: string; readonly note: string; readonly bars: readonly Bar[] }) {
  const marks = bars.map((bar, index) => {
    const share = bar.failed > 0 ? failingShareAround(bars, index) : 0;
    return bar.answered + bar.failed > 0 ? { answered: 1 - share, failed: share } : bar;
  });
  return (
    <figure className="win__run">
      <figcaption className="win__row">
        <b>{name}</b> <span>{note}</span>
      </figcaption>
      <div className="win__chart">
        <Marks marks={marks} width={WIDTH} height={HEIGHT} at={-1} hasSlots />
        <i style={{ left: `${(100 * BARS_BEFORE) / (BARS_BEFORE + BARS_AFTER)}%` }} />
      </div>
    </figure>
  );
}
