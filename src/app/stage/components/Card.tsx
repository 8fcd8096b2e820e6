import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { useIsMarked } from '../steps/marked.ts';
import { LEAST_NUMBER_WIDTH, NUMBER_WIDTH, StepNumbers, useNumbersIn } from '../steps/StepNumbers.tsx';
import { classNames } from '../../ui/class-names.ts';
import { placeOf } from '../layout/route.ts';
import { componentIcon } from '../../kit/look/component-icons.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { type ShownState, useSelected } from './useActor.ts';

export interface CardProps {
  /** The key of the actor or object that the card shows. */
  readonly subject: string;
  readonly title: string;
  /** What it's for, as its header's tooltip. */
  readonly purpose?: string;
  /** Replaces the component's own icon. */
  readonly icon?: ReactNode;
  /** Whether its header is too low for a tile behind the icon. */
  readonly hasLowHead?: boolean;
  /** The width that its `aside`, its state or a countdown needs, in pixels. */
  readonly asideWidth?: number;
  readonly aside?: ReactNode;
  readonly state?: ShownState;
  /** Whether the children explain the state. The single word is then kept only for screen readers. */
  readonly explainsState?: boolean;
  /** Whether another component's failure keeps it from working. It's then not drawn as failed, whatever its state. */
  readonly isAffected?: boolean;
  /** Whether it's so narrow that its steps' numbers go under its name. */
  readonly isClosed?: boolean | undefined;
  readonly width: number;
  readonly height: number;
  readonly className?: string | undefined;
  readonly children?: ReactNode;
}

/** A card lower than this has one line. */
export const TWO_LINES = 32;
/** A card lower than this has no room for a description. */
export const ROOMY = 72;
/** The height that such a card's name, padding and border take. */
export const CARD_HEAD = 35;

/** The width that a card's padding and border take, in pixels. */
export const sidesOf = (height: number): number => (height < ROOMY ? 14 : 20);

/** A title's letters are set closer than `textWidth` assumes. */
const TRACKING = 0.965;

/** The widths that an icon takes on its tile and without it, in pixels. */
const [TILE_WIDTH, ICON_WIDTH] = [28, 16];

/** The card of a control plane component. */
export function Card({ subject, title, aside, state = 'running', explainsState, width, height, ...rest }: CardProps) {
  const { t } = useTexts('stage');
  const selected = useSelected(subject);
  const restarts = useStore(useAppStore().world.cell('actors', subject), (actor) => actor?.restart !== undefined);
  const size = height < TWO_LINES ? 'component--line' : height < ROOMY ? 'component--low' : '';
  const isMarked = useIsMarked(subject);
  const Icon = componentIcon(placeOf(subject).component);
  const roomAt = (size: number): number =>
    width - sidesOf(height) - (rest.asideWidth ?? 0) - textWidth(title, { size }) * TRACKING;
  const isHigh = height >= ROOMY && !rest.hasLowHead;
  const isLarge = isHigh && roomAt(13) >= TILE_WIDTH + NUMBER_WIDTH;
  const room = roomAt(isLarge ? 13 : 12);
  // In a tight header, first the tile and then the icon give way to the numbers.
  const free = room - 2 - useNumbersIn(subject).length * (rest.isClosed ? 0 : LEAST_NUMBER_WIDTH);
  const hasTile = isHigh && free >= TILE_WIDTH;
  const iconWidth = hasTile ? TILE_WIDTH : ICON_WIDTH;
  const hasIcon = free >= iconWidth && rest.icon === undefined;
  return (
    <div
      className={classNames(
        'card component',
        `component--${rest.isAffected ? 'affected' : state}`,
        size,
        rest.isClosed !== undefined && 'component--short',
        isMarked && 'is-marked',
        selected && 'is-selected',
        rest.className,
      )}
      style={{ width, height }}
    >
      <div className="component__head" title={rest.purpose}>
        {hasIcon ? (
          <span className={classNames('component__icon', hasTile && 'component__icon--tile')}>
            <Icon size={hasTile ? 14 : 13} aria-hidden="true" />
          </span>
        ) : (
          rest.icon
        )}
        <b className={classNames('component__title', isLarge && 'component__title--large')}>{title}</b>
        {!rest.isClosed && <StepNumbers header={subject} room={room - (hasIcon ? iconWidth : 0) - 2} />}
        {state === 'running' ? (
          aside
        ) : (
          <span className={explainsState ? 'visually-hidden' : 'component__state'}>
            {t(restarts ? 'restarting' : state)}
          </span>
        )}
      </div>
      {rest.isClosed && <StepNumbers header={subject} room={width - 8} />}
      {rest.children}
    </div>
  );
}
