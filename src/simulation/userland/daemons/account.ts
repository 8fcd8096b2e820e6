import { readJson } from '../../apimachinery/json-syntax.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { decodeBase64 } from '../../kinds/base64.ts';

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';
export const ANONYMOUS = 'system:anonymous';

/**
 * The user name of the ServiceAccount whose token is mounted in a container, or the anonymous user. The token's
 * signature isn't checked.
 */
export function accountOf({ files }: Pick<ProgramIo, 'files'>): string {
  const [, claims] = files.read(TOKEN)?.split('.') ?? [];
  if (claims === undefined) return ANONYMOUS;
  const read = readJson(decodeBase64(claims.replaceAll('-', '+').replaceAll('_', '/')));
  const { sub } = ('value' in read ? (read.value ?? {}) : {}) as { readonly sub?: unknown };
  return typeof sub === 'string' ? sub : ANONYMOUS;
}
