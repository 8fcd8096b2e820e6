import { useCallback, useEffect, useLayoutEffect, type RefObject } from 'react';
import { setPage } from '../../state/index.ts';
import { afterResize } from '../../ui/watch-size.ts';
import { roomForNotices } from './body-bounds.ts';
import type { GuideDocument } from './model.ts';

/** What the user needs to see to go on. */
const CONTROLS = '.guide__question, .guide__fold:has(.button), .guide__slider, [data-control], [data-focus]';

const BLOCKS = '.guide__step > *';

/** About this share of a phone's height is left for the guide, beside the bar and the picture. */
const PHONE_SHARE = 0.5;

/** The height at which the document shows its last control, or else all of its text, if its code is folded. */
function heightForControls(root: HTMLElement, body: HTMLElement, controls: string): number {
  const last = [...body.querySelectorAll(controls)].at(-1) ?? [...body.querySelectorAll(BLOCKS)].at(-1);
  if (!last) return 0;
  const { scrollTop } = body;
  root.toggleAttribute('data-folded', true);
  const bottom = (last.closest(BLOCKS) ?? last).getBoundingClientRect().bottom + body.scrollTop;
  const needed = bottom - body.getBoundingClientRect().top + parseFloat(getComputedStyle(body).paddingBottom);
  root.toggleAttribute('data-folded', false);
  body.scrollTop = scrollTop;
  return Math.ceil(needed + root.offsetHeight - body.clientHeight - roomForNotices(body));
}

/** Uses smaller type for a step that is too long even with its code folded. */
function tighten(root: HTMLElement, body: HTMLElement): void {
  if (body.querySelector('.guide__fold.is-open')) return;
  const { scrollTop } = body;
  root.toggleAttribute('data-tight', false);
  root.toggleAttribute('data-tight', body.scrollHeight > body.clientHeight + roomForNotices(body));
  body.scrollTop = scrollTop;
}

/** Fits the step to the column. In the sheet below the stage, it asks for more height while `needsControls` is set. */
export function useFit(ref: RefObject<HTMLElement | null>, document: GuideDocument, needsControls: boolean): void {
  const controls = document.step.isResult ? BLOCKS : CONTROLS;
  const fit = useCallback(() => {
    const root = ref.current;
    const body = root?.querySelector<HTMLElement>('.guide__body');
    if (!root?.offsetHeight || !body) return;
    if (!root.closest('.shell--stacked')) return tighten(root, body);
    root.toggleAttribute('data-tight', false);
    // A bar above the document, as in homework, needs its room too.
    const bars = root.parentElement!.offsetHeight - root.offsetHeight;
    const measure = (): number => (needsControls ? heightForControls(root, body, controls) + bars : 0);
    // On a phone, first the type shrinks, and then the targets.
    for (const level of root.closest('.shell--phone') ? ['type', 'targets'] : [])
      if (measure() > innerHeight * PHONE_SHARE) root.dataset['tight'] = level;
    setPage({ guideHeight: measure() });
  }, [ref, needsControls, controls]);
  const content = JSON.stringify([document.notice, document.step], (key, value: unknown) =>
    key === 'content' || key === 'votes' ? undefined : value,
  );
  useLayoutEffect(fit, [fit, content]);
  useEffect(() => {
    const root = ref.current!;
    let width = 0;
    return afterResize(root, () => {
      // The sheet's height is the result of this hook, or the user's choice.
      if (width !== root.offsetWidth || !root.closest('.shell--stacked')) fit();
      width = root.offsetWidth;
    });
  }, [ref, fit]);
  useLayoutEffect(() => () => setPage({ guideHeight: 0 }), []);
}
