import { readToken } from '../../apimachinery/jwt.ts';
import type { ProgramIo } from '../../contracts/programs.ts';

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';
export const ANONYMOUS = 'system:anonymous';

/**
 * The user name of the ServiceAccount whose token is mounted in a container, or the anonymous user. The token's
 * signature isn't checked.
 */
export function accountOf(io: Pick<ProgramIo, 'files'>): string {
  const { sub } = claimsOf(io);
  return typeof sub === 'string' ? sub : ANONYMOUS;
}

/** The pod that a container's token is bound to. */
export function boundPodOf(io: Pick<ProgramIo, 'files'>): { readonly name: string; readonly uid: string } | undefined {
  const { name, uid } = claimsOf(io)['kubernetes.io']?.pod ?? {};
  return typeof name === 'string' && typeof uid === 'string' ? { name, uid } : undefined;
}

interface Claims {
  readonly sub?: unknown;
  readonly 'kubernetes.io'?: { readonly pod?: { readonly name?: unknown; readonly uid?: unknown } };
}

const claimsOf = ({ files }: Pick<ProgramIo, 'files'>): Claims => readToken(files.read(TOKEN) ?? '') ?? {};
