import { useEffect, useRef, useState, type TouchEvent } from 'react';
import { guideHeadline } from '../../guide/document/headline.ts';
import { sentCommand } from '../../state/commands/act-and-notify.ts';
import { scrollerIn } from './SheetEdges.tsx';

/** The share of the window that the sheet takes when it's pulled up. */
const RAISED = 0.78;
/** A finger that moves this many pixels pulls the sheet. */
const PULL = 36;

/**
 * The height in pixels that the user gave the sheet, or 0. On a phone, a tap on its handle or a swipe past the end of
 * its text raises or lowers it. It also lowers for another pane, and when something happens in the picture.
 */
export function useSheet(isPhone: boolean, panes: string) {
  const [pulled, resize] = useState(0);
  const isRaised = pulled > innerHeight * 0.55;
  const raise = (isUp: boolean): void => resize(isUp ? Math.round(innerHeight * RAISED) : 0);
  useEffect(() => {
    if (!isPhone) return undefined;
    const lower = (): void => resize(0);
    const onClick = ({ target }: Event): unknown => (target as Element).closest('main, .account li') && lower();
    const stops = [
      guideHeadline.subscribe((now, before) => panes === 'guide' && now.stepId !== before.stepId && lower()),
      sentCommand.subscribe(() => panes === 'guide' && lower()),
    ];
    document.addEventListener('click', onClick);
    return () => (stops.forEach((stop) => stop()), document.removeEventListener('click', onClick), lower());
  }, [isPhone, panes]);
  const start = useRef({ y: 0, isAtTop: false, isAtEnd: false });
  const onTouchStart = ({ touches, target, currentTarget }: TouchEvent): void => {
    const { scrollTop = 0, scrollHeight = 0, clientHeight = 0 } = scrollerIn(currentTarget) ?? {};
    const isFree = isPhone && !(target as Element).closest('.drawer, .editor, .splitter, .slider, .menu');
    const isAtEnd = scrollTop + clientHeight > scrollHeight - 2;
    start.current = { y: touches[0]!.clientY, isAtTop: isFree && scrollTop === 0, isAtEnd: isFree && isAtEnd };
  };
  const onTouchEnd = ({ changedTouches }: TouchEvent): void => {
    const up = start.current.y - changedTouches[0]!.clientY;
    if (Math.abs(up) > PULL && (up > 0 ? start.current.isAtEnd : start.current.isAtTop)) raise(up > 0);
  };
  const onTap = (): void => void (isPhone && raise(!isRaised));
  return { pulled, isRaised, resize, onTap, swipes: { onTouchStart, onTouchEnd } };
}
