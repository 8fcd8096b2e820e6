import { useStore as useFlow, ViewportPortal } from '@xyflow/react';
import { useContext, useState, type PointerEvent, type Ref } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store, voidsStorm } from '../../state/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import { classNames } from '../class-names.ts';
import type { HeldNode } from '../layout/held-node.ts';
import { compareNames } from '../layout/names.ts';
import { fault } from './actions.ts';
import { startDrag, type Spot } from './drag.ts';
import { targetAttribute } from './targets.ts';
import { isNameless, SharedGridContext } from '../nodes/shared-grid.ts';

export interface TrayProps {
  /** Whether a node is being dragged. */
  readonly open: boolean;
  /** Whether the dragged node is over the tray. */
  readonly over: boolean;
  readonly held?: HeldNode | undefined;
  readonly ref: Ref<HTMLElement>;
}

/** The width of a node in the tray, and of the buttons on both sides of the tray, in CSS pixels. */
const NODE_WIDTH = 170;
const RESERVED_WIDTH = 320;
const HINT_WIDTH = 220;

/** Holds the machines that are powered off. It is shown while a node is dragged or any machine is off. */
export function Tray({ open, ...target }: TrayProps) {
  const { t } = useTexts('stage');
  const off = usePoweredOff();
  const fitting = useFlow(({ width }) => Math.max(1, Math.floor((width - RESERVED_WIDTH) / NODE_WIDTH)));
  // The legend of the pods' colors takes the rest of the strip.
  const shown = off.slice(0, isNameless(useContext(SharedGridContext)) ? 1 : fitting);
  if (open) return <DropTarget {...target} />;
  if (off.length === 0) return null;
  return (
    <section ref={target.ref} className="tray" aria-label={t('tray')}>
      {shown.map((name) => (
        <TrayNode key={name} name={name} />
      ))}
      {off.length > shown.length && <span>{t('fleet.more', { count: off.length - shown.length })}</span>}
    </section>
  );
}

/** The open tray. It's part of the graph, so that the dragged card can be above it, but it doesn't pan or zoom. */
function DropTarget({ over, held, ref }: Omit<TrayProps, 'open'>) {
  const { t } = useTexts('stage');
  const [x, y, zoom] = useFlow(({ transform }) => transform);
  const [width, height] = [useFlow((flow) => flow.width), useFlow((flow) => flow.height)];
  const [from, to] = held ? [held.position.x, held.position.x + held.home.width].map((at) => x + at * zoom) : [0, 0];
  // The hint stays beside the card, on the left if there is room. A row leaves none on either side.
  const beside = from! >= Math.min(HINT_WIDTH, width - to!) ? { right: width - from! } : { left: to };
  return (
    <ViewportPortal>
      <div
        className="tray-layer"
        style={{ width, height, transform: `scale(${1 / zoom}) translate(${-x}px, ${-y}px)` }}
      >
        <section ref={ref} className={classNames('tray tray--open', over && 'tray--over')} aria-label={t('tray')}>
          <b className="tray__hint" style={to! - from! < width / 2 ? beside : undefined}>
            {t((held?.isPulled ?? over) ? 'trayRelease' : 'trayHint')}
          </b>
        </section>
      </div>
    </ViewportPortal>
  );
}

/** The sorted names of the cluster's machines that are powered off. */
function usePoweredOff(): readonly string[] {
  const { world } = store();
  const off = useStore(world.poweredOff.cell(''));
  return off.filter((name) => world.get('machines', name)?.role !== 'outside').toSorted(compareNames);
}

/** A machine in the tray. Dragging it out or pressing P powers it on. During a storm it has no button and can't be dragged. */
function TrayNode({ name }: { readonly name: string }) {
  const { t } = useTexts('stage');
  const [offset, setOffset] = useState<{ readonly x: number; readonly y: number } | null>(null);
  const isLocked = useStore(store().playback, voidsStorm('restore'));
  const grab = (event: PointerEvent<HTMLElement>): void => {
    if (isLocked || event.button !== 0 || (event.target as Element).closest('button')) return;
    const tray = event.currentTarget.closest('.tray')!;
    const { clientX, clientY } = event;
    startDrag(event, {
      move: (at) => setOffset({ x: at.clientX - clientX, y: at.clientY - clientY }),
      drop: () => setOffset(null),
      release: (at) => void (isOutside(tray.getBoundingClientRect(), at) && fault('power-on', name)),
    });
  };
  return (
    <div
      className={classNames('tray__node', offset !== null && 'tray__node--held', isLocked && 'tray__node--locked')}
      role="group"
      aria-label={t('poweredOff', { name })}
      tabIndex={0}
      style={offset ? { transform: `translate(${offset.x}px, ${offset.y}px) rotate(-2deg)` } : undefined}
      onPointerDown={grab}
      {...targetAttribute({ kind: 'object', key: `nodes/${name}` })}
    >
      <b className="mono">{name}</b>
      {isLocked ? (
        <span>{t('offInStorm')}</span>
      ) : (
        <Button className="tray__power" onClick={() => fault('power-on', name)}>
          <Icon name="power" size={14} />
          {t('powerOn')}
        </Button>
      )}
    </div>
  );
}

/** Allows a margin of 8 px around the tray. */
const isOutside = ({ left, right, top }: DOMRect, { clientX: x, clientY: y }: Spot): boolean =>
  y < top - 8 || x < left - 8 || x > right + 8;
