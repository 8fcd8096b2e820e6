import { type PointerEvent, useState } from 'react';
import type { ShopNode, ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { Button } from '../../../../../app/ui/index.ts';
import { Happening } from '../parts.tsx';

/** A node that is dropped this far from its place loses power, in pixels. */
const UNPLUG_DISTANCE = 60;

interface RoundCauseProps {
  readonly shops: ShopsView;
  readonly onFail: (node?: string) => void;
}

/** Where the teacher causes the failure. Afterward it says what is happening. */
export function RoundCause({ shops, onFail }: RoundCauseProps) {
  const { t } = useTexts('shops');
  const { round, phase, moment } = shops;
  const canFail = phase === 'prepare';
  if (round === 'power')
    return (
      <div className="shops-cause">
        <p>{t('node.shared')}</p>
        {moment.nodes.map((node) => (
          <NodeCard key={node.name} node={node} onPowerOff={canFail ? () => onFail(node.name) : undefined} />
        ))}
      </div>
    );
  return (
    <div className="shops-cause">
      <div className={canFail ? 'card' : 'card is-failed'}>
        <p>{canFail ? t(`rounds.${round}.facts`) : <Happening shops={shops} />}</p>
        {canFail && <Button onClick={() => onFail()}>{t(`rounds.${round}.cause`)}</Button>}
      </div>
    </div>
  );
}

function NodeCard({ node, onPowerOff }: { readonly node: ShopNode; readonly onPowerOff: (() => void) | undefined }) {
  const { t } = useTexts('shops');
  const [drag, setDrag] = useState<{ fromX: number; fromY: number; x: number; y: number }>();
  const isFar = drag !== undefined && Math.hypot(drag.x, drag.y) >= UNPLUG_DISTANCE;
  const grab = ({ target, currentTarget, pointerId, button, clientX, clientY }: PointerEvent): void => {
    if (!onPowerOff || button !== 0 || target instanceof HTMLButtonElement) return;
    currentTarget.setPointerCapture(pointerId);
    setDrag({ fromX: clientX, fromY: clientY, x: 0, y: 0 });
  };
  const believed = node.isReady ? 'Ready' : 'NotReady';
  return (
    <div
      role="group"
      aria-label={node.name}
      className={['card', onPowerOff && 'is-movable', drag && 'is-held', (isFar || !node.isPowered) && 'is-failed']
        .filter(Boolean)
        .join(' ')}
      style={drag && { translate: `${drag.x}px ${drag.y}px` }}
      onPointerDown={grab}
      onPointerMove={({ clientX, clientY }) =>
        drag && setDrag({ ...drag, x: clientX - drag.fromX, y: clientY - drag.fromY })
      }
      onPointerUp={() => isFar && onPowerOff?.()}
      onLostPointerCapture={() => setDrag(undefined)}
    >
      <p>
        <b>{node.isPowered ? node.name : t('node.off', { node: node.name })}</b>
        {!node.isPowered
          ? t('node.believed', { believed })
          : onPowerOff
            ? t(isFar ? 'node.drop' : 'node.drag')
            : believed}
      </p>
      {onPowerOff && (
        <Button aria-label={t('node.powerOffNamed', { node: node.name })} onClick={onPowerOff}>
          {t('node.powerOff')}
        </Button>
      )}
    </div>
  );
}
