import type { SimulationCommand } from './commands.ts';
import { textsOf } from '../sessions/excess.ts';

/**
 * A Secret in YAML or JSON (also inside a quoted string), a Kustomize generator, a kubectl command that writes one, or
 * a command that takes a password.
 */
const SECRET_TEXT =
  /\bkind\\*["']?\s*:\s*\\*["']?Secret\b|\bstringData\b|\bsecretGenerator\b|\b(?:create|patch)\s+(?:-\S+\s+(?:[^\s-]\S*\s+)?){0,4}secrets?\b|\b(?:docker|podman|nerdctl|buildah)\s+login\b|\bhtpasswd\s/;

/** Whether a text may hold a Secret's values. */
export const mentionsSecret = (text: string): boolean => SECRET_TEXT.test(text);

const READ_VERBS: readonly string[] = ['get', 'list', 'watch', 'delete', 'deletecollection'];

/**
 * Whether the text of a command may hold a Secret's values. This also finds Secrets that never reached etcd: dry runs,
 * rejected manifests, and files that were written but not applied.
 */
export function mayContainSecret(command: SimulationCommand): boolean {
  // A packaged chart is compressed, so it can't be searched.
  if (command.type === 'write-files' && command.files.some(({ path, text }) => path.endsWith('.tgz') && text !== ''))
    return true;
  if (command.type !== 'api') return textsOf(command).some((text) => SECRET_TEXT.test(text));
  const { request } = command;
  if (!('verb' in request) || READ_VERBS.includes(request.verb)) return false;
  return request.resource === 'secrets' || SECRET_TEXT.test(JSON.stringify(request.body ?? null));
}
