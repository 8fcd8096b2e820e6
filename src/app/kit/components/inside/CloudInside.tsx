import { useTexts } from '../../../i18n/index.ts';
import { store, useLocked } from '../../../state/index.ts';
import { Button } from '../../../ui/index.ts';
import type { InsideProps } from '../descriptor.ts';
import { useInspection } from '../use-inspection.ts';
import { Holdings } from './Holdings.tsx';

type Quota = 'machines' | 'load-balancers' | 'routes';

/** Shows the cloud provider's quotas and their usage, its routes and its load balancers. */
export function CloudInside({ actor }: InsideProps) {
  const { t } = useTexts('inside');
  const inspection = useInspection(actor, 'cloud');
  if (!inspection) return null;
  const { machines, machineQuota, loadBalancers, loadBalancerQuota, routes, routeQuota, routeTable, list } = inspection;
  const quotas: readonly (readonly [Quota, number, number])[] = [
    ['machines', machines, machineQuota],
    ['load-balancers', loadBalancers, loadBalancerQuota],
    ['routes', routes, routeQuota],
  ];
  return (
    <>
      <p>{t('cloud.rent', { dollars: inspection.dollarsPerHour.toFixed(2) })}</p>
      {machines >= machineQuota && <p className="tone--bad">{t('cloud.full')}</p>}
      <section className="inside__part">
        <h3 className="facts__title">{t('cloud.quotas')}</h3>
        <ul className="inside__quotas">
          {quotas.map(([quota, used, limit]) => (
            <Line key={quota} quota={quota} used={used} limit={limit} />
          ))}
        </ul>
      </section>
      {list.length > 0 && (
        <section className="inside__part">
          <h3 className="facts__title">{t('cloud.balancers')}</h3>
          <Holdings value={{ list }} />
        </section>
      )}
      <section className="inside__part">
        <h3 className="facts__title">{t('cloud.routes')}</h3>
        {routeTable.length > 0 ? (
          <Holdings value={{ list: routeTable }} />
        ) : (
          <p className="soft">{t('cloud.noRoutes')}</p>
        )}
      </section>
    </>
  );
}

interface LineProps {
  readonly quota: Quota;
  readonly used: number;
  readonly limit: number;
}

/** A quota, with a button that doubles it. */
function Line({ quota, used, limit }: LineProps) {
  const { t } = useTexts('inside');
  const what = t(`cloud.quota.${quota}`);
  const ask = (): void => {
    const more = Math.min(MOST, 2 * Math.max(1, used, limit));
    const command = { type: 'fault', fault: 'set-quota', target: quota, limit: more } as const;
    void store().actAndNotify(command, `fault set-quota ${quota} limit=${more}`);
  };
  return (
    <li>
      <span>{what}</span>
      <span className={used >= limit ? 'tone--bad' : ''}>{t('cloud.of', { used, limit })}</span>
      {!useLocked() && (
        <Button disabled={limit >= MOST} aria-label={t('cloud.moreOf', { what })} onClick={ask}>
          {t('cloud.more')}
        </Button>
      )}
    </li>
  );
}

/** The highest quota, which is the maximum number of nodes in a cluster. */
const MOST = 5_000;
