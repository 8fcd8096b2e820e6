import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { classNames } from '../class-names.ts';
import { Grip } from './Grip.tsx';
import { type ShownState, useSelected } from './useActor.ts';

export interface CardProps {
  /** The key of the actor or object that the card shows. */
  readonly subject: string;
  readonly title: string;
  /** Whether the title has room for large type. */
  readonly isLarge?: boolean;
  /** Whether the title leaves room for a grip. */
  readonly hasGrip?: boolean;
  readonly icon?: ReactNode;
  readonly aside?: ReactNode;
  readonly state?: ShownState;
  /** Whether the children explain the state. The single word is then kept only for screen readers. */
  readonly explainsState?: boolean;
  /** Whether another component's failure keeps it from working. It's then not drawn as failed, whatever its state. */
  readonly isAffected?: boolean;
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
export const CARD_HEAD = 28;

/** The card of a control plane component. */
export function Card({ subject, title, aside, state = 'running', explainsState, width, height, ...rest }: CardProps) {
  const { t } = useTexts('stage');
  const selected = useSelected(subject);
  const restarts = useStore(useAppStore().world.cell('actors', subject), (actor) => actor?.restart !== undefined);
  const size = height < TWO_LINES ? 'component--line' : height < ROOMY ? 'component--low' : '';
  return (
    <div
      className={classNames(
        'card component',
        `component--${rest.isAffected ? 'affected' : state}`,
        size,
        selected && 'is-selected',
        rest.className,
      )}
      style={{ width, height }}
    >
      <div className="component__head">
        {rest.icon}
        <b className={classNames('component__title', rest.isLarge && 'component__title--large')}>{title}</b>
        {state === 'running' ? (
          aside
        ) : (
          <span className={explainsState ? 'visually-hidden' : 'component__state'}>
            {t(restarts ? 'restarting' : state)}
          </span>
        )}
        {rest.hasGrip && state === 'running' && !explainsState && <Grip />}
      </div>
      {rest.children}
    </div>
  );
}
