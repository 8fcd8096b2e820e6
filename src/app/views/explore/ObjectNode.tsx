import { Handle, Position, type Node, type NodeProps } from '@xyflow/react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import type { Box } from './view.ts';
import { masked } from '../../kit/names/label-mask.ts';

export type ObjectNodeData = Node<{ readonly box: Box }, 'object'>;

/** A box with the kind and name of an object, or of a group of objects with the same owner. */
export function ObjectNode({ data: { box }, selected }: NodeProps<ObjectNodeData>) {
  const { t } = useTexts('explore');
  const many = box.keys.length > 1;
  const kind = useStore(
    store().world.cell('objects', box.keys[0]!),
    (one) => one?.object['kind'] as string | undefined,
  );
  return (
    <div className={`card object ${many ? 'object--many' : ''} ${selected ? 'object--selected' : ''}`}>
      <Handle type="target" position={Position.Left} isConnectable={false} />
      <span className="object__kind">
        {kind ?? box.resource}
        {many && ` · ${t('many', { count: box.keys.length })}`}
      </span>
      <span className="object__name" title={box.name}>
        {shortened(masked(box.name), ROOM)}
      </span>
      <Handle type="source" position={Position.Right} isConnectable={false} />
    </div>
  );
}

/** The number of characters that fit in a box. */
const ROOM = 21;

/** Truncates a name in the middle, because objects with the same owner differ at the end. */
function shortened(name: string, room: number): string {
  if (name.length <= room) return name;
  const tail = Math.min(6, Math.floor(room / 2));
  return `${name.slice(0, Math.max(2, room - tail - 1))}…${name.slice(-tail)}`;
}
