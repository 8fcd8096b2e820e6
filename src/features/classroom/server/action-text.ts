import { HIDDEN, projectable } from '../../../protocol/commands/projectable.ts';
import { describeCommand, type SimulationCommand } from '../../../protocol/index.ts';
import { mayContainSecret } from '../../../protocol/commands/secret-commands.ts';

/**
 * What the class view shows of a command. It may be on a projector, so it has no manifests and no secret values.
 * `isInput` is true for text that a running program or an unfinished command reads, such as a password.
 */
export function actionText(command: SimulationCommand, isInput = false): string {
  const description = describeCommand(command);
  if (description.trim() === '') return '';
  if (isInput) return HIDDEN;
  const text = projectable(description);
  // The description is shortened, and may end before its manifest says that it's a Secret.
  return mayContainSecret(command) ? text.replace(/\{.*/, HIDDEN) : text;
}

/** What the API server, kubectl and the terminal say when a student isn't allowed to do something. */
const REFUSAL = /\(Forbidden\)| is forbidden: |denied request|only the teacher can|available to students|students can't/;

export const isRefusal = (message: string): boolean => REFUSAL.test(message);
