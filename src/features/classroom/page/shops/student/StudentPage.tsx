import { LanguageButton } from '../../../../../app/shell/LanguageButton.tsx';
import type { ShopEntry, ShopsView } from '../../../../../protocol/host/class-shops.ts';
import type { Student } from '../../../../../protocol/index.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { MAX_SHOPS } from '../../../logic/shops/rounds.ts';
import { Countdown, Happening, Loading, Reason, RoundLabel, Status } from '../parts.tsx';
import { Placement, PodLegend } from '../Placement.tsx';
import { RequestChart } from '../RequestChart.tsx';
import { statusOf, TONES } from '../status.ts';
import { useHistory } from '../useHistory.ts';
import { Controls } from './Controls.tsx';
import { LessonOffer } from './LessonOffer.tsx';
import { Prediction } from './Prediction.tsx';
import { ShopYaml } from './ShopYaml.tsx';
import { useChanges } from './useChanges.ts';
import './student.css';

export function StudentPage({ shops, student }: { readonly shops: ShopsView; readonly student: Student }) {
  const { t } = useTexts('shops');
  const [entry] = shops.entries;
  if (shops.phase === 'loading') return <Loading />;
  return (
    // A new phase starts at the top of the page.
    <main className="shops-student" key={shops.phase}>
      <header className="shops__round">
        <bdi>{student.name}</bdi>
        <span>
          · <RoundLabel shops={shops} />
        </span>
        <LanguageButton />
      </header>
      {entry ? <OwnShop shops={shops} entry={entry} /> : <h1>{t('full', { max: MAX_SHOPS })}</h1>}
    </main>
  );
}

function OwnShop({ shops, entry }: { readonly shops: ShopsView; readonly entry: ShopEntry }) {
  const { t } = useTexts('shops');
  const history = useHistory(shops);
  const changes = useChanges(shops, entry);
  const { phase, round, moment } = shops;
  const { id, result, previous } = entry;
  const status = statusOf(entry, shops);
  const isPreparing = phase === 'prepare';
  return (
    <>
      <section>
        <h1 aria-live="polite">
          {isPreparing ? t(`rounds.${round}.task`) : result ? t(`own.${result.outcome}`) : t(`rounds.${round}.name`)}
        </h1>
        <p>
          {isPreparing ? (
            t(`rounds.${round}.facts`)
          ) : result ? (
            <Reason entry={entry} shops={shops} />
          ) : (
            <Happening shops={shops} />
          )}
        </p>
        <Placement shops={shops} id={id} hasLabels />
        <div className="shops-student__line">
          <PodLegend shops={shops} />
          {!result && <Status status={status} />}
        </div>
        {phase === 'failure' && !result && <b>{t('own.failed', { count: moment.shops[id]?.failed ?? 0 })}</b>}
        {phase === 'failure' && <Countdown shops={shops} />}
        <RequestChart shops={shops} id={id} history={history} />
        {!isPreparing && <Prediction shops={shops} entry={entry} />}
        {result && <LessonOffer round={round} reason={result.reason} />}
        <Controls shops={shops} entry={entry} changes={changes} />
        {isPreparing && <Prediction shops={shops} entry={entry} />}
        {isPreparing && TONES[status] === 'bad' && <p>{t('own.recentFailures')}</p>}
        {isPreparing && previous && (
          <p>
            <b>{t('own.previous', { status: t(`status.${previous.outcome}`) })}</b>{' '}
            {t(`reasons.${previous.reason}`, { count: 1, ...previous.facts })}
          </p>
        )}
      </section>
      <ShopYaml yaml={shops.yaml ?? ''} changes={changes} />
    </>
  );
}
