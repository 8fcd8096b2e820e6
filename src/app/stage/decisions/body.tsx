import type { Size } from '../layout/geometry.ts';
import { textWidth } from '../layout/names.ts';

/** The part of a component's card under its name. */
export interface BodyProps extends Size {
  readonly actor: string;
  readonly role: string;
}

/** The height of the line that says what a component is for, in pixels. */
export const ROLE_HEIGHT = 17;

export function Role({ role }: Pick<BodyProps, 'role'>) {
  return (
    <p className="card__role" title={role}>
      {role}
    </p>
  );
}

/** Estimates a phrase's width in pixels. `textWidth` is made for names, and counts a space as a letter. */
export const phraseWidth = (text: string, size = 12): number =>
  textWidth(text.replaceAll(' ', '.'), { size, bold: false });
