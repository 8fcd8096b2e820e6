import type { SlideCluster } from '../../../protocol/index.ts';
import { mayContainSecret } from '../../../protocol/commands/secret-commands.ts';

/** Whether an audience may get a cluster's log: it has no Secrets, no import, and nothing that a student or client sent. */
export const isShareable = ({ commands }: SlideCluster): boolean =>
  commands.every(
    ({ command }) =>
      command.type !== 'import' &&
      command.type !== 'api' &&
      !('as' in command && command.as !== undefined) &&
      !mayContainSecret(command),
  );
