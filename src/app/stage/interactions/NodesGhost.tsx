import { useTexts } from '../../i18n/index.ts';
import type { DraggedNodes } from './useDraggedNodes.ts';

/** The drag preview of one or more nodes. */
export function NodesGhost({ names, x, y, over }: DraggedNodes) {
  const { t } = useTexts('stage');
  return (
    <div
      className={`card card--floating nodes-ghost ${over ? 'nodes-ghost--over' : ''}`}
      style={{ transform: `translate(${x - 30}px, ${y - 22}px) rotate(2.5deg)` }}
    >
      <b className="mono">{names[0]}</b>
      {names.length > 1 && <span>{t('fleet.more', { count: names.length - 1 })}</span>}
    </div>
  );
}
