import { readJson } from '../../apimachinery/json-syntax.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { studentOf } from '../../contracts/students.ts';
import { decodeBase64 } from '../../kinds/base64.ts';

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';
const NOBODY = 'system:anonymous';

/**
 * The user name of the ServiceAccount whose token is mounted in a container, or the anonymous user. The token's
 * signature isn't checked, so a student's pod can only use the accounts of its own namespace.
 */
export function accountOf({ files, spec }: Pick<ProgramIo, 'files' | 'spec'>): string {
  const [, claims] = files.read(TOKEN)?.split('.') ?? [];
  if (claims === undefined) return NOBODY;
  const read = readJson(decodeBase64(claims.replaceAll('-', '+').replaceAll('_', '/')));
  const { sub } = ('value' in read ? (read.value ?? {}) : {}) as { readonly sub?: unknown };
  const student = studentOf(spec.podNamespace);
  return typeof sub === 'string' && (!student || sub.startsWith(`system:serviceaccount:${student}:`)) ? sub : NOBODY;
}
