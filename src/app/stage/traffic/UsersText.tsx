import { formatNumber, useTexts } from '../../i18n/index.ts';
import type { UsersSummary } from './users-summary.ts';

interface Words {
  readonly name: string;
  readonly rate: number;
  readonly summary: UsersSummary;
  /** How many requests failed in an outage that is over, or ''. */
  readonly earlier: string;
}

const CLASSES = { ok: 'users__status', wait: 'users__status users__slowness', bad: 'users__status users__trouble' };

/** The text of a row without a slider. */
export function NameAndStatus({
  name,
  summary: { tone, text, others },
  earlier,
  isNarrow,
}: Words & { readonly isNarrow: boolean }) {
  return (
    <>
      <span>
        {((tone === 'ok' && !earlier) || !(isNarrow || others)) && <b>{name}</b>}
        {earlier && <span className="users__earlier"> {earlier}</span>}
      </span>
      <span className={tone === 'ok' && isNarrow ? 'visually-hidden' : CLASSES[tone]}>{text}</span>
      {others && !isNarrow && <span className={CLASSES.wait}>{others}</span>}
    </>
  );
}

/** Screen readers get the whole sentence. */
function ShortStatus({ tone, text, short }: UsersSummary) {
  return (
    <>
      {short && (
        <span className={CLASSES[tone]} aria-hidden={short !== text}>
          {short}
        </span>
      )}
      {short !== text && <span className="visually-hidden">{text}</span>}
    </>
  );
}

/** The line above the slider. If it `isAlone` in the row, it also says how the requests are doing. */
export function SliderLabel({ name, rate, summary, earlier, isAlone }: Words & { readonly isAlone: boolean }) {
  const { t } = useTexts('stage');
  const isShared = isAlone && (summary.tone !== 'ok' || earlier !== '');
  return (
    <span className={isShared ? 'users__line users__line--shared' : 'users__line'}>
      <span className="users__label">
        <b>{isShared ? t('users') : name}</b>{' '}
        <span>{t(isAlone ? 'load.shortRate' : 'load.rate', { rate: formatNumber(rate) })}</span>
      </span>
      {isAlone && <ShortStatus {...summary} short={summary.tone === 'ok' ? '' : (summary.shortest ?? summary.short)} />}
      {isAlone && earlier && <span className="users__earlier">{earlier}</span>}
    </span>
  );
}

/** The text after the chart. */
export function Summary({ summary, earlier }: Words) {
  return (
    <>
      <ShortStatus {...summary} short={summary.tone === 'ok' ? summary.short : summary.text} />
      {summary.others && <span className={CLASSES.wait}>{summary.others}</span>}
      {earlier && <span className="users__earlier">{earlier}</span>}
    </>
  );
}
