import type { Node, NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { useWaiting } from '../large-cluster/useWaiting.ts';
import type { Size } from '../../kit/look/geometry.ts';
import { PodField } from './PodField.tsx';

const TITLE_WIDTH = 104;
/** The width of a pod that shows its name, with its gap. */
const POD_WIDTH = 108;

/** The pods that haven't been assigned to a node. */
export const PendingNode = memo(function PendingNode({
  data: { width, height },
}: NodeProps<Node<Pick<Size, keyof Size>>>) {
  const { t } = useTexts('stage');
  const { world } = useAppStore();
  const all = useStore(world.podsByNode.cell(''));
  const drawn = all.filter(world.filter.shows).length;
  const count = Math.max(all.length, useWaiting());
  const isStrip = width >= 220 && height <= 26;
  // Inside the scheduler's card, the title is only shown if some of the pods aren't.
  const titleWidth = isStrip || (count > drawn && width >= 120) ? TITLE_WIDTH : 0;
  const fieldWidth = Math.min(width - titleWidth - 4, isStrip ? drawn * POD_WIDTH : Infinity);
  return (
    <div className="pending" style={{ height }}>
      {count > 0 && (
        <span
          className={titleWidth > 0 ? 'pending__title' : 'visually-hidden'}
          style={{ width: titleWidth || undefined }}
        >
          {t('waiting', { count })}
        </span>
      )}
      <PodField node="" width={Math.max(0, fieldWidth)} height={Math.max(19, height - 2)} lost={false} />
    </div>
  );
});
