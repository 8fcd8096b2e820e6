import type { MenuAction } from '../../feature-api/feature.ts';
import { isStill } from '../../state/index.ts';

/** Scrolls Learn to the element with this ID, and focuses it. */
function showLearnSection(id: string): void {
  const section = document.getElementById(id);
  section?.scrollIntoView({ behavior: isStill() ? 'instant' : 'smooth' });
  section?.focus({ preventScroll: true });
}

/** A button at the top of Learn that scrolls to the element with the ID `learn-ID`. */
export const learnLink = (id: string, label: string, before?: string): MenuAction => ({
  id,
  label,
  before,
  run: () => showLearnSection(`learn-${id}`),
});
