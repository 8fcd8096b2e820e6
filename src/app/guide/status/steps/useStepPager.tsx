import { useEffectEvent, useLayoutEffect, useState, type ReactNode, type RefObject } from 'react';
import { useTexts } from '../../../i18n/index.ts';
import { selectStep } from '../../../kit/steps/select-step.ts';
import { store } from '../../../state/index.ts';
import { Icon, IconButton } from '../../../ui/index.ts';
import { useIsHandheld } from '../../../ui/useBreakpoint.ts';
import { watchSize } from '../../../ui/watch-size.ts';
import type { StepList } from '../model.ts';

/**
 * On a phone, the buttons on both sides of a `list` that shows one step at a time: the `marked` one, or else the last.
 * They select its neighbors. After the last step, nothing is selected, which returns to the present.
 */
export function useStepPager(
  list: RefObject<HTMLOListElement | null>,
  { action, steps }: Pick<StepList, 'action' | 'steps'>,
  marked: string | undefined,
): Readonly<Partial<Record<'earlier' | 'later', ReactNode>>> {
  const { t } = useTexts('steps');
  const wanted = steps.findLastIndex(({ id }) => marked === undefined || id === marked);
  const [shown, setShown] = useState(wanted);
  const isSelected = store().highlight.getState().selectedStep !== undefined;
  // A swipe doesn't stop the present. But once the stage shows a step's moment, it follows the swipe.
  const onSwiped = useEffectEvent((at: number) => {
    if (isSelected && at !== wanted) selectStep(store(), action, steps[at]?.id, true);
  });
  const isHandheld = useIsHandheld();
  // Scroll snapping follows its step when another is added before it, so a new length needs a new position too.
  useLayoutEffect(() => {
    if (!isHandheld) return undefined;
    const row = list.current!;
    const showWanted = (): void => void (row.scrollLeft = wanted * row.clientWidth);
    const position = (): number => Math.round(row.scrollLeft / row.clientWidth);
    row.onscroll = () => setShown(position());
    row.onscrollend = () => onSwiped(position());
    showWanted();
    return watchSize(row, showWanted);
  }, [isHandheld, list, wanted, steps.length]);
  const button = (name: 'toEarlier' | 'toLater', at: number, isOffered: boolean) => (
    <IconButton label={t(name)} disabled={!isOffered} onClick={() => selectStep(store(), action, steps[at]?.id, true)}>
      <Icon name={name === 'toLater' ? 'chevronRight' : 'chevronLeft'} />
    </IconButton>
  );
  if (!isHandheld) return {};
  return {
    earlier: button('toEarlier', shown - 1, shown > 0),
    later: button('toLater', shown + 1, shown < steps.length - 1 || isSelected),
  };
}
