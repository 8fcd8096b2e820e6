import { ChevronDown, ChevronRight } from 'lucide-react';
import { useContext, type MouseEvent } from 'react';
import { useStore } from 'zustand';
import { isWorker } from '../../../protocol/records/records.ts';
import { useTexts } from '../../i18n/index.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { styleOf } from '../../kit/look/geometry.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { useAppStore, useConcealed } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import type { Layout } from '../layout/layout.ts';
import { usePlayedCards } from '../played-cards.ts';
import { TrafficContext } from '../traffic/backends.ts';
import { DnsPods } from './DnsPods.tsx';
import { MachineHeader } from './MachineCard.tsx';
import { useIsHighlighted, useIsOff, useSelected } from './useActor.ts';

interface ControlPlaneHeaderProps {
  readonly layout: Layout;
  /** Describes a machine's keyboard shortcuts to screen readers. */
  readonly keys: string;
  readonly onToggle: (event: MouseEvent) => void;
}

/** The width of a status with its sign, in pixels. */
const STATUS_WIDTH = { ready: 66, off: 104 };

/** The title, in a node's header if the control plane is one machine. If that has a card among the nodes, the status is there. */
export function ControlPlaneHeader({ layout, keys, onToggle }: ControlPlaneHeaderProps) {
  const { t } = useTexts('stage');
  const { world } = useAppStore();
  const { folded, frame, title, nodes, servers } = layout;
  const name = servers[0]!.machine;
  // The user stands in for all replicas of a component, so a played control plane isn't one machine.
  const isMachine = usePlayedCards() === undefined && servers.length === 1;
  const hasCard = nodes.has(name);
  const isShared = useStore(world.cell('machines', name), isWorker);
  const isStatic = useStore(world.cell('objects', `pods/kube-system/kube-apiserver-${name}`), Boolean);
  const [off, isConcealed] = [useIsOff(name), useConcealed()];
  const [isSelected, isNamed] = [useSelected(`nodes/${name}`), useIsHighlighted(`nodes/${name}`)];
  const hasDns = useContext(TrafficContext).lacksDns && !hasCard && !folded;
  const Chevron = folded ? ChevronRight : ChevronDown;
  const button = (
    <button
      type="button"
      className="control-plane__title"
      style={isMachine ? undefined : styleOf(title)}
      aria-expanded={!folded}
      title={t(folded ? 'fold.open' : 'fold.close')}
      onClick={onToggle}
    >
      {t('controlPlane')}
      <Chevron size={14} aria-hidden="true" />
    </button>
  );
  if (!isMachine) return button;
  const rect = folded && !off ? title : { ...title, width: frame.width };
  const room = rect.width - title.width - (hasCard ? 0 : STATUS_WIDTH[off ? 'off' : 'ready']);
  const place = t(isShared ? 'machine.shared' : hasCard ? 'machine.below' : 'machine.own', { name });
  const notes = hasCard && isStatic && !isConcealed ? [t('machine.staticPods', { note: place }), place] : [place];
  const note = notes.find((text) => textWidth(text, { bold: false }) <= room);
  const marks = !hasCard && classNames(isSelected && 'is-selected', isNamed && 'is-named');
  const hints = { 'aria-label': name, 'aria-description': keys, 'aria-keyshortcuts': 'Enter P Shift+F10' };
  return (
    <div
      className={classNames('machine-card control-plane__header nopan', marks)}
      style={styleOf(rect)}
      {...targetAttribute({ kind: 'object', key: `nodes/${name}` })}
      {...(!hasCard && { role: 'group', tabIndex: 0, ...hints })}
    >
      <MachineHeader name={hasCard ? '' : name} {...rect} isPlain={folded || isConcealed}>
        {button}
        {hasDns ? <DnsPods machine={name} width={room} /> : <span className="node-card__next">{note}</span>}
      </MachineHeader>
    </div>
  );
}
