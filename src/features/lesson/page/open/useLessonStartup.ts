import { useLayoutEffect } from 'react';
import { useCurrentActivity } from '../../../../app/state/index.ts';
import { requestFocus } from '../../../../app/ui/pending-focus.ts';
import { useLessonInput } from './useLessonInput.ts';

/** Opens the lessons that are dropped or pasted, and gives a lesson the focus when it opens. */
export function useLessonStartup(): void {
  const { lesson } = useCurrentActivity();
  useLayoutEffect(() => void (lesson !== undefined && requestFocus()), [lesson]);
  useLessonInput();
}
