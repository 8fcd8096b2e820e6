import type { StandInCommand } from '../../../protocol/commands/commands.ts';
import { store, wordsOf } from '../../state/index.ts';

/** Runs the command. `button` is about to disappear, so the focus moves to the panel around it. */
export function sendStandIn(fields: Omit<StandInCommand, 'type'>, button?: HTMLElement): void {
  button?.parentElement?.closest<HTMLElement>('[tabindex]')?.focus({ preventScroll: true });
  const command = { type: 'stand-in', ...fields } as const;
  void store().actAndNotify(command, wordsOf(command));
}
