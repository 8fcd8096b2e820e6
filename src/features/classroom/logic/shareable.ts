import type { SlideCluster } from '../../../protocol/index.ts';
import { holdsCredential } from '../../../protocol/commands/credentials.ts';
import { mayContainSecret } from '../../../protocol/commands/secret-commands.ts';

/** Whether an audience may get a cluster's log: it has no Secret, password or import, and nothing that a client sent. */
export const isShareable = ({ commands }: SlideCluster): boolean =>
  !holdsCredential(commands) &&
  commands.every(
    ({ command }) =>
      command.type !== 'import' &&
      command.type !== 'api' &&
      !('as' in command && command.as !== undefined) &&
      !mayContainSecret(command),
  );
