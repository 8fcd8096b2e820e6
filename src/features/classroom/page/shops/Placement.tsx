import type { CSSProperties } from 'react';
import type { ShopPod, ShopsView } from '../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { POD_CPU } from '../../logic/shops/rounds.ts';
import './placement.css';

type PodProps = Pick<ShopPod, 'app'> & Partial<ShopPod> & { readonly isOff?: boolean };

/** A shop pod is a square and a cart pod a circle. A pod with more CPU is wider. */
export function PodMark({ app, state = 'ready', isNew, cpu = POD_CPU, isOff = false }: PodProps) {
  const classes = [
    'shop-pod',
    `shop-pod--${app}`,
    `shop-pod--${state}`,
    isNew && 'shop-pod--new',
    isOff && 'shop-pod--off',
  ];
  const style = { '--size': app === 'shop' ? Math.max(0.5, cpu / POD_CPU) : 1 } as CSSProperties;
  return <i className={classes.filter(Boolean).join(' ')} style={style} aria-hidden="true" />;
}

interface PlacementProps {
  readonly shops: ShopsView;
  readonly id: string;
  readonly hasLabels?: boolean;
}

/** One shop's pods on the three nodes. */
export function Placement({ shops: { moment }, id, hasLabels = false }: PlacementProps) {
  const { t } = useTexts('shops');
  const podsOn = (node: string, app: ShopPod['app']) =>
    (moment.shops[id]?.pods ?? []).filter((pod) => pod.node === node && pod.app === app);
  const text = moment.nodes.map(({ name }) =>
    t('placement', { node: name, shop: podsOn(name, 'shop').length, cart: podsOn(name, 'cart').length }),
  );
  return (
    <span className={`shop-nodes ${hasLabels ? 'shop-nodes--large' : ''}`} role="img" aria-label={text.join('; ')}>
      {moment.nodes.map(({ name, isPowered }) => (
        <span key={name} className={isPowered ? undefined : 'is-off'}>
          {hasLabels && <b>{isPowered ? name : t('node.short', { node: name })}</b>}
          <span>
            {(['shop', 'cart', 'other'] as const).flatMap((app) =>
              podsOn(name, app).map((pod, index) => <PodMark key={app + index} {...pod} isOff={!isPowered} />),
            )}
          </span>
        </span>
      ))}
    </span>
  );
}

export function PodLegend({ shops: { round, moment } }: { readonly shops: ShopsView }) {
  const { t } = useTexts('shops');
  const pods = Object.values(moment.shops).flatMap((shop) => shop.pods);
  const marks = [
    ['shop', true, { app: 'shop' }],
    ['cart', true, { app: 'cart' }],
    ['new', round === 'release', { app: 'shop', isNew: true }],
    ['large', round === 'load', { app: 'shop', cpu: 2 * POD_CPU }],
    ['other', pods.some(({ app }) => app === 'other'), { app: 'other' }],
    ['unready', true, { app: 'shop', state: 'unready' }],
  ] as const;
  return (
    <p className="shop-legend">
      {marks.map(
        ([name, isShown, pod]) =>
          isShown && (
            <span key={name}>
              <PodMark {...pod} /> {t(`legend.${name}`)}
            </span>
          ),
      )}
    </p>
  );
}
