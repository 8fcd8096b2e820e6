import type { ShopsView } from '../../../../protocol/host/class-shops.ts';
import type { ClassView } from '../../../../protocol/index.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { navigate, store } from '../../../../app/state/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { ROUND_IDS } from '../../logic/shops/rounds.ts';
import { returnToClass } from '../return-to-class.ts';
import { shopsIn, showShops } from './show.ts';
import { usePrivate } from '../use-server.ts';

/** Offers the activity to the teacher, and leads anyone back to it while it runs. */
export function ShopsButton({
  view,
  look = 'primary',
}: {
  readonly view: ClassView;
  readonly look?: 'primary' | 'plain';
}) {
  const { t } = useTexts('shops');
  const shops = shopsIn(view);
  if (!shops && view.role !== 'teacher') return null;
  const open = (): void => {
    if (!store().session.isServed) returnToClass();
    navigate({ dialog: shops ? null : 'shops' });
    showShops(true);
  };
  return (
    <Button look={look} className={shops && 'class-bar__back'} onClick={open}>
      {t(!shops ? 'title' : view.role === 'teacher' ? 'backToShops' : 'backToShop')}
    </Button>
  );
}

/** Where the activity stands, for someone who has left its page. */
export function ShopsStatus({ shops: { phase, round } }: { readonly shops: ShopsView }) {
  const { t } = useTexts('shops');
  const isPrivate = usePrivate();
  return (
    <span role="status">
      {t(`away.${isPrivate && phase === 'prepare' ? 'private' : phase}`, { round: ROUND_IDS.indexOf(round) + 1 })}
    </span>
  );
}
