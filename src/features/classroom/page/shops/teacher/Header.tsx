import type { ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { ROUNDS } from '../../../logic/shops/rounds.ts';
import { RoundLabel } from '../parts.tsx';
import { elapsedSeconds, type ShopStatus, statusOf } from '../status.ts';

/** The headline, and the sentences below it. */
function useSummary(shops: ShopsView, isPast: boolean): readonly (string | false)[] {
  const { t } = useTexts('shops');
  const { phase, round, entries } = shops;
  if (phase === 'interrupted') return [t('interrupted.title'), t('interrupted.text')];
  if (entries.length === 0) return [t('summary.waiting'), t('summary.waitingText')];
  const votes = entries.filter(({ predictsUp }) => predictsUp !== undefined).length;
  if (phase === 'prepare')
    return [
      t(`rounds.${round}.task`),
      t('summary.votes', { count: votes, all: entries.length }),
      shops.attempt > 1 && shops.tries.at(-1)!.shops > 0
        ? t('summary.previous', { ...shops.tries.at(-1) })
        : t('summary.quota', ROUNDS[round].quota),
    ];
  const countOf = (status: ShopStatus): number => entries.filter((entry) => statusOf(entry, shops) === status).length;
  const [lucky, untested] = [countOf('lucky'), countOf('untested')];
  const up = { count: countOf('up') + lucky, all: entries.length - untested, seconds: elapsedSeconds(shops) };
  const hopeful = entries.filter((entry) => entry.predictsUp && statusOf(entry, shops) !== 'untested').length;
  return [
    up.all === 0 ? t('summary.none') : t(isPast ? 'summary.wereUp' : 'summary.up', up),
    lucky > 0 && t('summary.lucky', { count: lucky }),
    untested > 0 && up.all > 0 && t('summary.untested', { count: untested }),
    votes > 0 && up.all > 0 && t('summary.predicted', { count: hopeful }),
  ];
}

interface HeaderProps {
  readonly shops: ShopsView;
  readonly code: string;
  readonly isPast: boolean;
  readonly showsCode: boolean;
  readonly onToggleCode: () => void;
}

export function Header({ shops, code, isPast, showsCode, onToggleCode }: HeaderProps) {
  const { t } = useTexts('shops');
  const [headline, ...sentences] = useSummary(shops, isPast);
  return (
    <header className="shops-teacher__header">
      <div>
        <p className="shops__round">
          {t('title')} · <RoundLabel shops={shops} />
          {shops.entries.some(({ isComputer }) => isComputer) && (
            <mark className="tag tone--accent">{t('rehearsal')}</mark>
          )}
        </p>
        <h1>{headline}</h1>
        <p role="status">{sentences.filter(Boolean).join(' ')}</p>
      </div>
      <button type="button" onClick={onToggleCode}>
        {t('join.code')} <b>{code}</b> <span className="link">{t(showsCode ? 'join.hide' : 'join.show')}</span>
      </button>
    </header>
  );
}
