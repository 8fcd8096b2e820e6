import { useViewportStore, ViewportPortal } from '@xyflow/react';
import { useContext, useState, type PointerEvent, type Ref } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store, voidsStorm } from '../../state/index.ts';
import { Button, Icon, Menu } from '../../ui/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { processName, useStoppedIds } from '../../kit/failures/stopped.ts';
import type { HeldNode } from '../layout/held-node.ts';
import { compareNames } from '../layout/names.ts';
import { MONO_WIDTH } from '../../kit/look/text-width.ts';
import { fault } from '../../kit/gestures/actions.ts';
import { startDrag, type Spot } from '../../kit/gestures/drag.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { isNameless, SharedGridContext } from '../nodes/shared-grid.ts';

/** What the open tray says about the thing that is being dragged. */
export interface TrayOffer {
  readonly hint: 'node' | 'process' | 'powersOff' | 'powersOn' | 'staysOff';
  readonly over: boolean;
  readonly held?: HeldNode | undefined;
}

interface TrayProps {
  /** Opens the tray. */
  readonly offer: TrayOffer | undefined;
  readonly ref: Ref<HTMLElement>;
  /** Where it is while it's closed, unless that is the bottom of the stage. */
  readonly place: HTMLElement | null;
}

/** The width of an item in the tray without its name, and of the buttons on both sides of the tray, in CSS pixels. */
const BUTTON_WIDTH = { whole: 126, icon: 48 };
const RESERVED_WIDTH = { bottom: 320, bar: 560 };
const HINT_WIDTH = 220;

const isProcess = (name: string): boolean => name.includes('/');
const labelOf = (name: string): string => (isProcess(name) ? processName(name) : name);
const putBack = (name: string): void => fault(isProcess(name) ? 'start' : 'power-on', name);

/** Holds the machines that are powered off and the processes that are stopped. It opens while one is dragged. */
export function Tray({ offer, ref, place }: TrayProps) {
  const { t } = useTexts('stage');
  const off = [...usePoweredOff(), ...useStoppedIds()];
  // Beside the tabs, several items have room only for their buttons' icons.
  const isBrief = place !== null && off.length > 2;
  const buttonWidth = BUTTON_WIDTH[isBrief ? 'icon' : 'whole'];
  const itemWidth = Math.max(0, ...off.map((name) => buttonWidth + MONO_WIDTH * labelOf(name).length));
  const reserved = RESERVED_WIDTH[place ? 'bar' : 'bottom'];
  const fitting = useViewportStore(({ width }) =>
    Math.max(1, Math.floor((width - reserved) / (itemWidth || Infinity))),
  );
  // The legend of the pods' colors takes the rest of the strip.
  const shown = off.slice(0, isNameless(useContext(SharedGridContext)) && !place ? 1 : fitting);
  if (offer) return <DropTarget {...offer} ref={ref} />;
  if (off.length === 0) return null;
  const tray = (
    <section ref={ref} className={place ? 'tray tray--in-bar' : 'tray'} aria-label={t('tray')}>
      {shown.map((name) => (
        <TrayItem key={name} name={name} isBrief={isBrief} />
      ))}
      {off.length > shown.length && <MoreItems names={off.slice(shown.length)} />}
    </section>
  );
  return place ? createPortal(tray, place) : tray;
}

/** A menu that puts back what the tray has no room for. */
function MoreItems({ names }: { readonly names: readonly string[] }) {
  const { t } = useTexts('stage');
  const isStorm = useStore(store().playback, voidsStorm('restore'));
  const items = names.map((name) => ({
    id: name,
    label: `${t(isProcess(name) ? 'start' : 'powerOn')}: ${labelOf(name)}`,
    ...(isStorm && !isProcess(name) && { disabled: true, description: t('offInStorm') }),
    onSelect: () => putBack(name),
  }));
  return (
    <Menu items={items}>
      <button type="button" className="stage-more nopan">
        {t('fleet.more', { count: names.length })}
      </button>
    </Menu>
  );
}

/** The open tray. It's part of the graph, so that the dragged card can be above it, but it doesn't pan or zoom. */
function DropTarget({ hint, over, held, ref }: TrayOffer & Pick<TrayProps, 'ref'>) {
  const { t } = useTexts('stage');
  const [x, y, zoom] = useViewportStore(({ transform }) => transform);
  const [width, height] = [useViewportStore((flow) => flow.width), useViewportStore((flow) => flow.height)];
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
          <b className="tray__hint" style={to! - from! < width / 2 ? beside : { bottom: 4 }}>
            {t(`trayHints.${hint}`)}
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

/** A machine or an actor in the tray. Dragging it out or pressing P puts it back, except a machine during a storm. */
function TrayItem({ name, isBrief }: { readonly name: string; readonly isBrief: boolean }) {
  const { t } = useTexts('stage');
  const action = t(isProcess(name) ? 'start' : 'powerOn');
  const [offset, setOffset] = useState<{ readonly x: number; readonly y: number } | null>(null);
  const isLocked = useStore(store().playback, voidsStorm('restore')) && !isProcess(name);
  const grab = (event: PointerEvent<HTMLElement>): void => {
    if (isLocked || event.button !== 0) return;
    const tray = event.currentTarget.closest('.tray')!;
    const { clientX, clientY, pointerType, timeStamp } = event;
    startDrag(
      { clientX, clientY, pointerType, timeStamp, atOnce: true },
      {
        move: (at) => setOffset({ x: at.clientX - clientX, y: at.clientY - clientY }),
        drop: () => setOffset(null),
        release: (at) => void (isOutside(tray.getBoundingClientRect(), at) && putBack(name)),
      },
    );
  };
  return (
    <div
      className={classNames('card tray__node', offset !== null && 'tray__node--held', isLocked && 'tray__node--locked')}
      role="group"
      aria-label={t(isProcess(name) ? 'stoppedProcess' : 'poweredOff', { name: labelOf(name) })}
      tabIndex={0}
      style={offset ? { transform: `translate(${offset.x}px, ${offset.y}px) rotate(-2deg)` } : undefined}
      onPointerDown={grab}
      // The name reads as a part of the button, whose clicks also arrive here.
      onClick={() => isLocked || putBack(name)}
      {...targetAttribute(isProcess(name) ? { kind: 'actor', key: name } : { kind: 'object', key: `nodes/${name}` })}
    >
      <span className="tray__name">{labelOf(name)}</span>
      {isLocked ? (
        <span>{t('offInStorm')}</span>
      ) : (
        <Button className="tray__power" aria-label={action} title={action}>
          <Icon name="power" size={14} />
          {!isBrief && action}
        </Button>
      )}
    </div>
  );
}

/** Allows a margin of 8 px around the tray. */
const isOutside = ({ left, right, top, bottom }: DOMRect, { clientX: x, clientY: y }: Spot): boolean =>
  y < top - 8 || y > bottom + 8 || x < left - 8 || x > right + 8;
