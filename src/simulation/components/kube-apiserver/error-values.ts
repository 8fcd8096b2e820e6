import type { ApiResponse } from '../../apimachinery/request.ts';
import { type Status, withErrors } from '../../apimachinery/status.ts';
import type { Process } from '../../engine/index.ts';
import { jsonErrorsModule } from '../../kinds/json-errors/lazy.ts';
import type { Release } from '../../versions/index.ts';

/** Validators print values as v1.32 does. This rewrites the errors of a 422 response for a later release. */
export function* withErrorValues(response: ApiResponse<unknown>, release: Release): Process<ApiResponse<unknown>> {
  if (!release.has('JsonErrorValues')) return response;
  const { inLaterWords } = yield* jsonErrorsModule.load();
  return { ...response, body: withErrors(response.body as Status, (error) => inLaterWords(error, release)) };
}
