import { useContext, useLayoutEffect, useState, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { Items } from './Items.tsx';
import type { Drawing } from './model.ts';
import { AsTextContext } from './snapshot.ts';
import './picture.css';

const CORNER = { x: 0, y: 0 };

/** Renders a drawing, its text equivalent, and a tooltip for the thing that has the pointer or the focus. */
export function Picture({ drawing }: { readonly drawing: Drawing }) {
  const [explained, setExplained] = useState<HTMLElement | null>(null);
  const isPaused = useStore(useAppStore().playback, ({ clock }) => clock.paused);
  const explain = ({ target }: SyntheticEvent): void =>
    setExplained((target as Element).closest<HTMLElement>('.picture [aria-label]'));
  const forget = (): void => setExplained(null);
  const sentences = drawing.sentences.map((sentence, at) => <li key={at}>{sentence}</li>);
  if (useContext(AsTextContext)) return <ul>{sentences}</ul>;
  return (
    <>
      <div
        className={classNames('picture', isPaused && 'picture--paused')}
        style={{ width: drawing.width, height: drawing.height }}
        onPointerOver={explain}
        onFocus={explain}
        onPointerLeave={forget}
        onBlur={forget}
        onKeyDown={({ key }) => key === 'Escape' && forget()}
      >
        <Items items={drawing.items} origin={CORNER} />
        {explained?.isConnected && !explained.dataset['noTooltip'] && <Tip of={explained} drawing={drawing} />}
      </div>
      <ul className="picture-text visually-hidden">{sentences}</ul>
    </>
  );
}

const TIP_WIDTH = 280;
const TIP_ROOM = 64;

/** Shows an element's accessible name and description above it, or inside it if it is at the top. */
function Tip({ of, drawing }: { readonly of: HTMLElement; readonly drawing: Drawing }) {
  const { width } = drawing;
  // During a render, the element still has the previous drawing's description.
  const [description, setDescription] = useState<string | null>(null);
  useLayoutEffect(() => setDescription(of.getAttribute('aria-description')), [of, drawing]);
  let [left, top] = [0, 0];
  for (let at: HTMLElement | null = of; at && !at.matches('.picture'); at = at.parentElement)
    [left, top] = [left + at.offsetLeft, top + at.offsetTop];
  const isAbove = top > TIP_ROOM;
  const style = {
    ...(left + TIP_WIDTH > width
      ? { right: Math.max(0, Math.min(width - TIP_WIDTH, width - left - of.offsetWidth)) }
      : { left }),
    top: isAbove ? top - 4 : top + Math.min(of.offsetHeight, TIP_ROOM) + 4,
    maxWidth: TIP_WIDTH,
    translate: isAbove ? '0 -100%' : undefined,
  };
  return (
    <p className="picture__tip" style={style} aria-hidden="true">
      <strong>{of.getAttribute('aria-label')}</strong> {description}
    </p>
  );
}
