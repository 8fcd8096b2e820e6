import type { Node, NodeProps } from '@xyflow/react';
import { memo, useEffect } from 'react';
import { useStore } from 'zustand';
import { nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { NAME_INSET } from '../layout/node-card.ts';
import { MONO_WIDTH } from '../../kit/look/text-width.ts';
import { NodeHeader } from '../nodes/NodeHeader.tsx';
import { useSelected } from './useActor.ts';

type MachineNode = Node<{ readonly name: string; readonly width: number; readonly height: number }>;

/** The name bar of a control plane machine, which is a Node too. The control plane draws the outline under it. */
export const MachineCard = memo(function MachineCard({ data: { name, width, height } }: NodeProps<MachineNode>) {
  const store = useAppStore();
  // A large cluster sends a node's Lease only on request.
  useEffect(() => {
    store.requestDetails(`card ${name}`, [`nodes/${name}`]);
    return () => store.requestDetails(`card ${name}`, []);
  }, [store, name]);
  const machine = useStore(store.world.cell('machines', name));
  const view = nodeHealthOf(useStore(store.world.cell('objects', `nodes/${name}`)));
  const selected = useSelected(`nodes/${name}`);
  const off = machine?.powered === false;
  return (
    <div
      className={classNames(
        `machine-card tone--${view.tone}`,
        off && 'machine-card--off',
        width < NAME_INSET + name.length * MONO_WIDTH && 'machine-card--narrow',
        selected && 'is-selected',
      )}
      style={{ width, height }}
    >
      <NodeHeader name={name} label={name} view={view} off={off} rect={{ x: 0, y: 0, width, height }} />
    </div>
  );
});
