import type { ShopEntry, ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { useNames, useWallOrder } from '../../wall/names.tsx';
import { Tile, Wall } from '../../wall/Wall.tsx';
import { Happening, Reason } from '../parts.tsx';
import { Placement } from '../Placement.tsx';
import { statusOf, TONES } from '../status.ts';

/** A computer's shop keeps its label while names are hidden. */
export function useShopNames(): (entry: ShopEntry) => string {
  const nameOf = useNames();
  return (entry) => (entry.isComputer ? entry.name : nameOf(entry));
}

/** The students' shops, and then the computer's. */
export const useShopOrder = ({ entries }: ShopsView): readonly ShopEntry[] => [
  ...useWallOrder(entries.filter(({ isComputer }) => !isComputer)),
  ...entries.filter(({ isComputer }) => isComputer),
];

interface ShopWallProps {
  readonly shops: ShopsView;
  readonly selected: readonly string[];
  readonly onSelect: (id: string) => void;
}

export function ShopWall({ shops, selected, onSelect }: ShopWallProps) {
  const { t } = useTexts('shops');
  const nameOf = useShopNames();
  const isPreparing = shops.phase === 'prepare';
  const noteOf = ({ id, result, setup, predictsUp }: ShopEntry): string => {
    if (result) return t(`brief.${result.reason}`, { ...result.facts });
    if (!isPreparing) return t('tile.failed', { count: shops.moment.shops[id]?.failed ?? 0 });
    return t(`tile.${setup?.problem ?? (predictsUp === undefined ? 'preparing' : 'predicted')}`, { ...setup?.culprit });
  };
  return (
    <Wall>
      {useShopOrder(shops).map((entry) => {
        const status = statusOf(entry, shops);
        const isStuck = isPreparing && status === 'up' && entry.setup?.problem !== undefined;
        return (
          <Tile
            key={entry.id}
            name={nameOf(entry)}
            tone={isStuck ? 'warn' : TONES[status]}
            status={t(`status.${status}`)}
            isSelected={selected.includes(entry.id)}
            onSelect={() => onSelect(entry.id)}
          >
            <Placement shops={shops} id={entry.id} />{' '}
            <span className={`shop-tile__note shop-tile__note--${status}`}>{noteOf(entry)}</span>
          </Tile>
        );
      })}
    </Wall>
  );
}

/** Explains the selected shop. Without one, it says what the class can do or watch now. */
export function Selection({ shops, id }: { readonly shops: ShopsView; readonly id: string | undefined }) {
  const { t } = useTexts('shops');
  const nameOf = useShopNames();
  const { phase, round } = shops;
  const entry = shops.entries.find((one) => one.id === id);
  const setup = entry?.setup;
  const general =
    phase === 'result' ? (
      t(`rounds.${round}.question`)
    ) : phase === 'prepare' ? (
      t('hint.prepare')
    ) : round === 'power' ? (
      <Happening shops={shops} />
    ) : (
      t('hint.failure')
    );
  const replicas = setup && t('replicas', { shop: setup.settings.shop, cart: setup.settings.cart });
  const own = setup?.problem
    ? t(`problems.${setup.problem}`, { ...setup.culprit })
    : (replicas ?? t('status.starting'));
  return (
    <p className="shops-teacher__selection" aria-live="polite">
      {entry && (
        <b>
          <bdi>{nameOf(entry)}</bdi>:{' '}
        </b>
      )}
      {!entry ? general : entry.result ? <Reason entry={entry} shops={shops} /> : own}
    </p>
  );
}
