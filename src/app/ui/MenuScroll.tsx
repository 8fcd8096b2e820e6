import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useTexts } from '../i18n/index.ts';
import { Icon } from './Icon.tsx';
import './menu.css';

type Direction = 'up' | 'down';

/** The menu's padding. Scrolling this far shows no other item. */
const SLACK_PX = 6;

function MoreLabel({ direction }: { readonly direction: Direction }) {
  return (
    <>
      <Icon name={direction === 'up' ? 'chevronUp' : 'chevronDown'} size={14} />
      {useTexts('guide').t('moreActions')}
    </>
  );
}

/** Puts a bar at each end of a menu that has more items beyond it. Clicking a bar scrolls that way. */
export function MenuScroll({ children }: { readonly children: ReactNode }) {
  const items = useRef<HTMLDivElement>(null);
  const [hasAbove, setHasAbove] = useState(false);
  const [hasBelow, setHasBelow] = useState(false);
  useEffect(() => {
    const menu = items.current!.parentElement!;
    const measure = (): void => {
      setHasAbove(menu.scrollTop > SLACK_PX);
      setHasBelow(menu.scrollHeight - menu.clientHeight - menu.scrollTop > SLACK_PX);
    };
    const sizes = new ResizeObserver(measure);
    for (const element of [menu, items.current!]) sizes.observe(element);
    menu.addEventListener('scroll', measure);
    return () => {
      sizes.disconnect();
      menu.removeEventListener('scroll', measure);
    };
  }, []);
  const scroll = (direction: Direction): void => {
    const menu = items.current!.parentElement!;
    menu.scrollBy({ top: (direction === 'up' ? -0.7 : 0.7) * menu.clientHeight });
  };
  // The arrow keys scroll the menu too, so the bars are only for pointers.
  const bar = (direction: Direction) => (
    <div className={`menu__more menu__more--${direction}`} aria-hidden="true" onClick={() => scroll(direction)}>
      <MoreLabel direction={direction} />
    </div>
  );
  return (
    <>
      {hasAbove && bar('up')}
      <div ref={items}>{children}</div>
      {hasBelow && bar('down')}
    </>
  );
}
