import { useStore } from 'zustand';
import type { Size } from '../../kit/look/geometry.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { useAppStore } from '../../state/index.ts';

/** The part of a component's card under its name. */
export interface BodyProps extends Size {
  readonly actor: string;
  readonly role: string;
  readonly isClosed?: boolean | undefined;
  /** The height that the pending pods get in a scheduler's card. */
  readonly queueHeight?: number;
}

/** The height of the line that says what a component is for, in pixels. */
export const ROLE_HEIGHT = 17;

/** Whether the learner has to stop or name the right component, which the cards' captions would give away. */
export function useHidesRoles(): boolean {
  const { lesson, highlight } = useAppStore();
  const isAsked = useStore(highlight, ({ asksForActor }) => asksForActor === true);
  return useStore(lesson, ({ faults = [] }) => faults.includes('stop')) || isAsked;
}

export function Role({ role }: Pick<BodyProps, 'role'>) {
  const visibility = useHidesRoles() ? 'hidden' : undefined;
  return (
    <p className="component__role" title={role} style={{ visibility }}>
      {role}
    </p>
  );
}

/** Estimates a phrase's width in pixels. `textWidth` is made for names, and counts a space as a letter. */
export const phraseWidth = (text: string, size = 12): number =>
  textWidth(text.replaceAll(' ', '.'), { size, bold: false });
