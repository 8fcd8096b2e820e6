import type { ApiResponse } from '../../apimachinery/request.ts';
import { failure } from '../../apimachinery/status.ts';
import { InvariantViolation, type Process } from '../../engine/index.ts';
import { isPerson } from './authentication.ts';
import { respond, type Scope } from './scope.ts';

/**
 * Turns an exception during a person's request into a 500, so that user input can't crash the server. An exception
 * during a component's request is a simulator bug and is rethrown. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/server/filters/wrap.go, WithPanicRecovery.
 */
export function* recoverPanic(scope: Scope, answer: Process<ApiResponse<unknown>>): Process<ApiResponse<unknown>> {
  try {
    return yield* answer;
  } catch (error) {
    if (error instanceof InvariantViolation || !isPerson(scope.user)) throw error;
    const causes = [{ message: `${String(error)}${placeOf(error)}` }];
    return respond(
      failure(500, 'InternalError', 'This request caused apiserver to panic. Look in the logs for details.', {
        causes,
      }),
    );
  }
}

/** Returns the function name from the top frame of the stack trace. */
const placeOf = (error: unknown): string =>
  error instanceof Error
    ? (/\n\s+at .*/.exec(error.stack ?? '')?.[0] ?? '').trim().replace(/^at (\S+).*$/, ' in $1')
    : '';
