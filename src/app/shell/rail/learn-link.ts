import type { MenuAction } from '../../registry/feature/feature.ts';
import { isStill } from '../../state/index.ts';

/** A button at the top of the Learn panel that scrolls to the element with the ID `learn-ID`. */
export const learnLink = (id: string, label: string, before?: string): MenuAction => ({
  id,
  label,
  before,
  run: () => {
    const section = document.getElementById(`learn-${id}`);
    section?.scrollIntoView({ behavior: isStill() ? 'instant' : 'smooth' });
    section?.focus({ preventScroll: true });
  },
});
