import type { KubeObject } from '../../apimachinery/meta.ts';
import { isStatusFailure } from '../../apimachinery/status.ts';
import type { Process } from '../../engine/index.ts';
import type { Flag } from './arguments/flags.ts';
import type { ParsedLine } from './arguments/parse.ts';
import type { Info } from './arguments/targets.ts';
import { placeOf, type Session } from './session.ts';

export const CHANGE_CAUSE = 'kubernetes.io/change-cause';

/** `--record` stores the command line as the change cause. */
export const recordFlag: Flag = {
  name: 'record',
  kind: 'bool',
  fallback: 'false',
  deprecated: '--record will be removed in the future',
};

/**
 * Builds the change cause, such as 'kubectl set image deploy/web a=b --record=true'. Source: cli-runtime
 * genericclioptions/record_flags.go, parseCommandArguments.
 */
export function causeOf(path: string, { args, dashed = [], flags }: ParsedLine): string | undefined {
  return flags.bool('record') ? [path, ...args, ...dashed, ...flags.spelled()].join(' ') : undefined;
}

/** Adds the change-cause annotation if `--record` is set. */
export function recorded({ cause }: Session, object: KubeObject): KubeObject {
  return cause === undefined
    ? object
    : {
        ...object,
        metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, [CHANGE_CAUSE]: cause } },
      };
}

/**
 * Records the change cause with an extra patch, for commands that don't send the whole object. Failures are ignored.
 */
export function* recordAfter(
  session: Session,
  { mapping, namespace, name }: Pick<Info, 'mapping' | 'namespace' | 'name'>,
): Process<KubeObject | undefined> {
  if (session.cause === undefined) return undefined;
  const body = { metadata: { annotations: { [CHANGE_CAUSE]: session.cause } } };
  const reply = yield* session.send({
    ...placeOf(mapping, namespace),
    verb: 'patch',
    name,
    contentType: 'application/merge-patch+json',
    body,
  });
  return isStatusFailure(reply) ? undefined : (reply as KubeObject);
}
