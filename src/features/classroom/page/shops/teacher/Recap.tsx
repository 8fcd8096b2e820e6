import type { ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { Dialog } from '../../../../../app/ui/Dialog.tsx';
import { ROUND_IDS } from '../../../logic/shops/rounds.ts';

/** What each round that was played teaches, and how the whole class did in each try. */
export function Recap({ shops: { tries }, onClose }: { readonly shops: ShopsView; readonly onClose: () => void }) {
  const { t } = useTexts('shops');
  const played = ROUND_IDS.filter((id) => tries.some(({ round }) => round === id));
  return (
    <Dialog open onClose={onClose} title={t('recap.title')} closeLabel={t('close')} className="shops-projected">
      {played.map((id) => (
        <section key={id}>
          <h3>{t(`rounds.${id}.name`)}</h3>
          <p>{t(`rounds.${id}.takeaway`)}</p>
          {tries
            .filter(({ round }) => round === id)
            .map(({ up, shops }, index) => (
              <label key={index} className="shops__time">
                <span>{t(shops > 0 ? 'recap.try' : 'recap.untested', { attempt: index + 1, up, shops })}</span>
                <progress value={up} max={shops} />
              </label>
            ))}
        </section>
      ))}
    </Dialog>
  );
}
