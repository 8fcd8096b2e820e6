import type { Node, NodeProps } from '@xyflow/react';
import { Power } from 'lucide-react';
import { memo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, useConcealed, useLocked, voidsStorm } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { strikeAll } from '../../kit/gestures/actions.ts';
import { useInteractions } from '../interactions/interactions-context.ts';
import type { Zone } from '../layout/workers.ts';
import { replicasIn } from '../../../read-cluster/zone-replicas.ts';
import './zone.css';

/** A frame of this width has room for the button's text on the right of its last node's wire. */
const WIDTH_PER_NODE_FOR_TEXT = 210;

/** The frame around a zone's nodes, with a button that powers all of them off or on. */
export const ZoneNode = memo(function ZoneNode({ data: { zone } }: NodeProps<Node<{ readonly zone: Zone }>>) {
  const { t } = useTexts('stage');
  const { world, playback } = useAppStore();
  const { name, nodes, label, width } = zone;
  const off = useStore(world.poweredOff.cell(''));
  const isDown = nodes.every((node) => off.includes(node));
  const staysDown = useStore(playback, voidsStorm('restore')) && isDown;
  const [isLocked, isConcealed, { readOnly }] = [useLocked(), useConcealed(), useInteractions()];
  const toggle = (): void =>
    strikeAll(
      isDown ? 'power-on' : 'power-off',
      [...nodes, ...replicasIn(world, name)].filter((machine) => off.includes(machine) === isDown),
    );
  const action = t(isDown ? 'zone.powerOn' : 'zone.powerOff', { name });
  return (
    <div className={classNames('zone', isDown && 'zone--down')} role="group" aria-label={t('zone.name', { name })}>
      <b className="zone__name" title={name}>
        {label.text}
      </b>
      {name !== '' && !isLocked && !isConcealed && !readOnly && !staysDown && (
        <button type="button" className="zone__power nopan" aria-label={action} title={action} onClick={toggle}>
          <Power size={14} aria-hidden="true" />
          {width / nodes.length >= WIDTH_PER_NODE_FOR_TEXT && t(isDown ? 'powerOn' : 'powerOff')}
        </button>
      )}
    </div>
  );
});
