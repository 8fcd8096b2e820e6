import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import type { Difference } from './facts.ts';

const SHOWN = 80;

/** Lists the differences between two branches as text. */
export function Differences({ differences }: { readonly differences: readonly Difference[] | undefined }) {
  const { t } = useTexts('timeline');
  return (
    <section className="differences" aria-label={t('differences')}>
      <p className="differences__title">
        {differences === undefined
          ? `${t('preparing')} …`
          : differences.length === 0
            ? t('same')
            : `${t('differenceCount', { count: differences.length })} · ${t('here')} | ${t('there')}`}
      </p>
      <ul className="differences__list" tabIndex={0} aria-label={t('differences')}>
        {differences?.slice(0, SHOWN).map((difference) => (
          <Line key={`${difference.target} ${difference.facts[0]?.name}`} difference={difference} />
        ))}
      </ul>
    </section>
  );
}

function Line({ difference: { target, only, facts } }: { readonly difference: Difference }) {
  const { t } = useTexts('timeline');
  const { t: tFields, i18n } = useTexts('fields');
  const say = (value: string): string =>
    i18n.exists(`fields:values.${value}`) ? tFields(`values.${value as 'true'}`) : value;
  const [kind, key] = target.split(' ') as ['object' | 'actor', string];
  const select = (): void => store().selection.getState().select({ kind, key });
  return (
    <li>
      <button type="button" className="differences__line" onClick={select}>
        <b className="mono">{key.replace(/^(\w+)\/default\//, '$1/')}</b>
        {only !== undefined && <span>{t(only === 'here' ? 'onlyHere' : 'onlyThere')}</span>}
        {facts.map(({ name, here, there }) => (
          <span key={name}>
            {t(`facts.${name}`)} {name === 'spec' ? '≠' : `${say(here)} | ${say(there)}`}
          </span>
        ))}
      </button>
    </li>
  );
}
