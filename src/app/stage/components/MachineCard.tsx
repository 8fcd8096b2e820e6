import type { Node, NodeProps } from '@xyflow/react';
import { memo, useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { ROW } from '../layout/control-plane.ts';
import { NAME_INSET } from '../layout/node-card.ts';
import { MONO_WIDTH } from '../../kit/look/text-width.ts';
import { NodeHeader } from '../nodes/NodeHeader.tsx';
import { DnsPods } from './DnsPods.tsx';
import { useIsOff, useSelected } from './useActor.ts';

type MachineNode = Node<{
  readonly name: string;
  readonly width: number;
  readonly height: number;
  readonly isHeld?: boolean;
}>;

/** From this width, a header has room for a name, a step's number and "Powered off". */
const WIDE = 250;

/** The name bar of one of several control plane machines. The control plane draws the outline under it. */
export const MachineCard = memo(function MachineCard({ data }: NodeProps<MachineNode>) {
  const { name, width, height, isHeld } = data;
  const isNarrow = width < NAME_INSET + name.length * MONO_WIDTH;
  return (
    <div
      className={classNames(
        'machine-card',
        isHeld && 'card card--floating',
        isNarrow && 'machine-card--narrow',
        useSelected(`nodes/${name}`) && 'is-selected',
      )}
      style={{ width, height }}
    >
      <MachineHeader name={name} width={width} height={ROW} />
      {height > ROW && <DnsPods machine={name} width={width - 12} />}
    </div>
  );
});

interface MachineHeaderProps {
  readonly name: string;
  readonly width: number;
  readonly height: number;
  /** Whether it leaves out its Node's status. */
  readonly isPlain?: boolean;
  /** Replaces the name. */
  readonly children?: ReactNode;
}

/** A node's header for a control plane machine. Only a Node has a status, and that is stale while the power is off. */
export function MachineHeader({ name, width, height, isPlain, children }: MachineHeaderProps) {
  const { t } = useTexts('stage');
  const store = useAppStore();
  // A large cluster sends a node's Lease only on request.
  useEffect(() => {
    store.requestDetails(`header ${name}`, [`nodes/${name}`]);
    return () => store.requestDetails(`header ${name}`, []);
  }, [store, name]);
  const off = useIsOff(name);
  const node = useStore(store.world.cell('objects', `nodes/${name}`), (record) =>
    off || isPlain ? undefined : record,
  );
  const view = { ...nodeHealthOf(node), ...(off && { tone: 'bad' as const }) };
  return (
    <div className={`machine-header tone--${view.tone}`}>
      <NodeHeader
        {...{ name, view, off }}
        label={children ? t('controlPlane') : name}
        heading={children}
        ownStatus={off ? t(width < WIDE ? 'failure.causeBrief.off' : 'failure.cause.off') : node ? undefined : ''}
        rect={{ x: 0, y: 0, width, height }}
      />
    </div>
  );
}
