import { useEffect, useRef, type RefObject } from 'react';
import { afterResize } from '../../../ui/watch-size.ts';

/** The space kept around the steps, in pixels. */
const MARGIN = 6;
const SCROLL_INPUTS = ['wheel', 'touchmove', 'keydown', 'pointerdown'];

interface Span {
  readonly top: number;
  readonly bottom: number;
}

/** The least scrolling that brings `wanted` into `visible`. If it's too high, its top wins. */
const distanceTo = (wanted: Span, visible: Span): number =>
  Math.round(Math.min(Math.max(0, wanted.bottom + MARGIN - visible.bottom), wanted.top - MARGIN - visible.top));

/** How far the body has to scroll to show the current step and the next one. */
function distanceToCurrent(account: HTMLElement, body: HTMLElement): number {
  const current = account.querySelector('[aria-current]') ?? account.querySelector('li:last-child');
  if (!current) return 0;
  const { top, bottom } = body.getBoundingClientRect();
  const title = body.querySelector('.guide__title')?.getBoundingClientRect().bottom ?? top;
  // The explanation above the list stays in view for as long as the current step does.
  if (body.scrollTop === 0 && current.getBoundingClientRect().bottom <= bottom) return 0;
  const last = current.nextElementSibling ?? current;
  return distanceTo(
    { top: current.getBoundingClientRect().top, bottom: last.getBoundingClientRect().bottom },
    { top: Math.max(top, title), bottom },
  );
}

/** Whether the text above the list asks the user to do something, which matters more than the next step. */
function hasTaskAbove(account: HTMLElement): boolean {
  for (let block = account.previousElementSibling; block; block = block.previousElementSibling)
    if (block.matches('.guide__actions, .guide__code, .guide__fold, .guide__question, [role=group]')) return true;
  return false;
}

/**
 * Keeps the current step and the next one in view while `progress` changes. It's undefined once there is nothing to
 * follow. A user who scrolls them out of view is left alone until they scroll back.
 */
export function useFollowStep(ref: RefObject<HTMLElement | null>, progress: string | undefined): void {
  const user = useRef({ isScrolling: false, isAway: false, hasFollowed: false });
  useEffect(() => {
    const [account, state] = [ref.current!, user.current];
    const body = account.closest<HTMLElement>('.guide__body');
    if (!body || progress === undefined) return undefined;
    const follow = (): void => {
      if (state.isAway || body.clientHeight === 0) return;
      if (hasTaskAbove(account)) {
        if (state.hasFollowed) body.scrollTop = 0;
        state.hasFollowed = false;
      } else if (distanceToCurrent(account, body) !== 0) {
        // This pins the headline and frees the room that is reserved below it, which changes the distance.
        account.toggleAttribute('data-overflows', true);
        Object.assign(state, { isScrolling: false, hasFollowed: true });
        body.scrollTop += distanceToCurrent(account, body);
      }
    };
    const noteInput = (): void => void (state.isScrolling = true);
    const noteScroll = (): void => {
      if (state.isScrolling) state.isAway = Math.abs(distanceToCurrent(account, body)) > MARGIN;
    };
    for (const type of SCROLL_INPUTS) body.addEventListener(type, noteInput, { passive: true });
    body.addEventListener('scroll', noteScroll);
    // Each of these also calls back once at the start.
    const stops = [body, account.parentElement!].map((element) => afterResize(element, follow));
    return () => {
      for (const type of SCROLL_INPUTS) body.removeEventListener(type, noteInput);
      body.removeEventListener('scroll', noteScroll);
      for (const stop of stops) stop();
    };
  }, [ref, progress]);
}
