import type { ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { Dialog } from '../../../../../app/ui/Dialog.tsx';
import { POD_CPU, ROUNDS } from '../../../logic/shops/rounds.ts';
import { Control } from '../student/Controls.tsx';

/** The task and the controls that students start a round with, so that the teacher can explain them. */
export function Briefing({ shops: { round }, onClose }: { readonly shops: ShopsView; readonly onClose: () => void }) {
  const { t } = useTexts('shops');
  const { replicas, controls, quota, seconds } = ROUNDS[round];
  const values = { shop: replicas, cart: replicas, cpu: POD_CPU, liveness: false, readiness: false, autoscaler: false };
  return (
    <Dialog open onClose={onClose} title={t('briefing.title')} closeLabel={t('close')} className="shops-projected">
      <p>{t(`rounds.${round}.facts`)}</p>
      <fieldset className="card shop-controls" disabled aria-label={t('controls.title')}>
        {controls.map((name) => (
          <Control key={name} name={name} value={values[name]} onChange={() => undefined} />
        ))}
      </fieldset>
      <p>
        {t(quota.cpu ? 'briefing.both' : 'briefing.pods', quota)} {t('briefing.text', { seconds })}
      </p>
    </Dialog>
  );
}
