/** The parts of the Kubernetes API that a host needs to serve it over HTTP. */
export { bytesOfContent, contentOf, storedText } from '../apimachinery/binary.ts';
export { goEscaped } from '../apimachinery/json-escapes.ts';
export { readJson } from '../apimachinery/json-syntax.ts';
export {
  badRequest,
  failure,
  forbidden,
  internalError,
  isStatusFailure,
  notAcceptable,
  requestEntityTooLarge,
  unsupportedMediaType,
} from '../apimachinery/status.ts';
export { formatMicroTime } from '../apimachinery/time.ts';
export type { Status } from '../apimachinery/status.ts';
export type {
  ApiQuery,
  ApiRequest,
  ApiResponse,
  ApiVerb,
  NonResourceRequest,
  NonResourceResponse,
  PatchType,
  WatchEvent,
} from '../apimachinery/request.ts';
export { parsePath, type ResourcePath, verbOf } from '../apimachinery/request-path.ts';
export { inGoOrder, isCustomKind } from '../kinds/schema/in-go-order.ts';
export type { ApiAnswer, ApiSink } from './commands/api-calls.ts';
export { mapTimestamps, mapRequestTimestamps } from './commands/timestamps.ts';
export { STUDENT_LABEL, STUDENT_PREFIX, STUDENT_ROLE } from './policies/students.ts';
export { HOME } from '../userland/terminal/home.ts';
export type { HttpAnswer, PacketAnswer, RequestHeaders } from '../contracts/programs.ts';
