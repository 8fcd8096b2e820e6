import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiResponse } from '../../../apimachinery/request.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { decode } from '../decode.ts';
import { respond, type Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';
import { localSubjectAccessReview, selfSubjectAccessReview, subjectAccessReview } from './access-reviews.ts';
import { selfSubjectRulesReview } from './rules-review.ts';
import { selfSubjectReview, tokenReview } from './user-reviews.ts';

/** Returns the review's status, or a failure Status. */
type Answerer = (server: ApiServer, scope: Scope, review: KubeObject) => object | Status;

const answerers: Readonly<Record<string, Answerer>> = {
  'authentication.k8s.io/selfsubjectreviews': selfSubjectReview,
  'authentication.k8s.io/tokenreviews': tokenReview,
  'authorization.k8s.io/localsubjectaccessreviews': localSubjectAccessReview,
  'authorization.k8s.io/selfsubjectaccessreviews': selfSubjectAccessReview,
  'authorization.k8s.io/selfsubjectrulesreviews': selfSubjectRulesReview,
  'authorization.k8s.io/subjectaccessreviews': subjectAccessReview,
};

/** Handles the POST of a review and returns it with its status filled in. */
export function* answerReview(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const review = decode(scope, scope.request.body);
  if (isStatusFailure(review)) return respond(review);
  const status = answerers[scope.resource.id](server, scope, review);
  if (isStatusFailure(status)) return respond(status);
  const own = scope.resource.kind.kind === 'SelfSubjectReview';
  const creationTimestamp = own ? server.clock.now() : (null as unknown as string);
  const { kind, apiVersion, spec } = review;
  return respond(
    { kind, apiVersion, metadata: { ...review.metadata, creationTimestamp }, ...(own ? {} : { spec }), status },
    201,
  );
}
