import { createStore } from 'zustand/vanilla';
import { navigate } from '../../../../app/state/index.ts';

interface CurriculumPlace {
  /** The exam's name in links, such as `cka`. */
  readonly name: string;
  /** The ID of the element that was used to leave the page. It gets the focus when the page opens again. */
  readonly leftAt?: string | undefined;
}

export const curriculumPlace = createStore<CurriculumPlace>()(() => ({ name: 'cka' }));

/** Opens an exam's curriculum at its top, or without a name where the user left it. */
export function openCurriculum(name?: string): void {
  if (name !== undefined) curriculumPlace.setState({ name }, true);
  navigate({ dialog: 'curriculum' });
}
