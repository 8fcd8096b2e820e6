import { kubeconfigFor } from '../../../src/hosts/node/kubeconfig.ts';
import type { Answer } from './answer.ts';
import type { Directive, DifferentialSession, Line } from './session.ts';

/** A cluster and a kubectl that acts on it. */
export interface Side {
  readonly server: string;
  readonly home: string;
  begin(session: DifferentialSession): Promise<void>;
  run(line: Line): Promise<Answer>;
  direct(directive: Directive): Promise<void>;
}

export const NAMESPACE = 'page';

/** Converts a duration such as '2m' to milliseconds. The default unit is seconds. */
export function milliseconds(text: string): number {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|h)?$/.exec(text);
  if (!match) throw new Error(`bad duration ${text}`);
  return Math.round(Number(match[1]) * { ms: 1, s: 1e3, m: 60e3, h: 3600e3 }[(match[2] ?? 's') as 's']);
}

/** The kubeconfig that both sides begin with. */
export const pageConfig = (server: string): string =>
  kubeconfigFor(server).replace(
    /^ {4}user: kubernetes-admin\n/m,
    `    user: kubernetes-admin\n    namespace: ${NAMESPACE}\n`,
  );
