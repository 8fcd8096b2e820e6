import type {
  NonResourceAttributes,
  ResourceAttributes,
  SubjectAccessReviewSpec,
} from 'kubernetes-types/authorization/v1.d.ts';
import { type FieldError, goText, invalid as invalidField, path } from '../../../apimachinery/field.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { badRequest, invalid, type Status } from '../../../apimachinery/status.ts';
import type { UserInfo } from '../authentication.ts';
import type { Attributes } from '../authorization.ts';
import type { Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';

interface Question {
  readonly resourceAttributes?: ResourceAttributes;
  readonly nonResourceAttributes?: NonResourceAttributes;
}

const spec = path('spec');

/**
 * Checks whether the requesting user is allowed an action. Source: kubernetes v1.32
 * pkg/registry/authorization/selfsubjectaccessreview/rest.go.
 */
export function selfSubjectAccessReview(server: ApiServer, scope: Scope, review: KubeObject): object | Status {
  const errors = questionErrors(review.spec ?? {});
  return errors.length > 0
    ? invalid('authorization.k8s.io', review.kind, '', errors)
    : verdictOn(server, scope.user, review.spec as Question);
}

/**
 * Checks whether a given user is allowed an action. Source: kubernetes v1.32
 * pkg/registry/authorization/subjectaccessreview/rest.go.
 */
export function subjectAccessReview(server: ApiServer, _scope: Scope, review: KubeObject): object | Status {
  const asked = (review.spec ?? {}) as SubjectAccessReviewSpec;
  const errors = questionErrors(asked);
  if (!asked.user && !asked.groups?.length)
    errors.push(invalidField(spec.child('user'), asked.user ?? '', 'at least one of user or group must be specified'));
  if (errors.length > 0) return invalid('authorization.k8s.io', review.kind, '', errors);
  const { user = '', groups = [], uid, extra } = asked;
  return verdictOn(server, { name: user, groups, uid, extra: extra as UserInfo['extra'] }, asked);
}

/**
 * Like `subjectAccessReview`, within one namespace. Source: kubernetes v1.32
 * pkg/registry/authorization/localsubjectaccessreview/rest.go.
 */
export function localSubjectAccessReview(server: ApiServer, scope: Scope, review: KubeObject): object | Status {
  const { resourceAttributes, nonResourceAttributes } = (review.spec ?? {}) as Question;
  if (nonResourceAttributes !== undefined)
    return invalid('authorization.k8s.io', review.kind, '', [
      invalidField(spec.child('nonResourceAttributes'), goText('{}'), 'disallowed on this kind of request'),
    ]);
  if (resourceAttributes?.namespace !== scope.namespace)
    return badRequest(`spec.resourceAttributes.namespace must match namespace: ${scope.namespace}`);
  return subjectAccessReview(server, scope, review);
}

/** Source: kubernetes v1.32 pkg/apis/authorization/validation/validation.go, ValidateSubjectAccessReviewSpec. */
function questionErrors({ resourceAttributes, nonResourceAttributes }: Question): FieldError[] {
  if (resourceAttributes && nonResourceAttributes)
    return [
      invalidField(
        spec.child('nonResourceAttributes'),
        goText('{}'),
        'cannot be specified in combination with resourceAttributes',
      ),
    ];
  if (resourceAttributes || nonResourceAttributes) return [];
  return [
    invalidField(
      spec.child('resourceAttributes'),
      goText('null'),
      'exactly one of nonResourceAttributes or resourceAttributes must be specified',
    ),
  ];
}

function verdictOn(server: ApiServer, user: UserInfo, question: Question): object {
  const { decision, reason } = server.access.authorize(attributesOf(user, question));
  return {
    allowed: decision === 'allow',
    ...(decision === 'deny' ? { denied: true } : {}),
    ...(reason === '' ? {} : { reason }),
  };
}

function attributesOf(user: UserInfo, { resourceAttributes, nonResourceAttributes }: Question): Attributes {
  const {
    namespace = '',
    verb = '',
    group = '',
    resource = '',
    subresource = '',
    name = '',
  } = resourceAttributes ?? {};
  if (resourceAttributes !== undefined) return { user, namespace, verb, group, resource, subresource, name };
  return {
    user,
    namespace: '',
    verb: nonResourceAttributes?.verb ?? '',
    group: '',
    resource: '',
    subresource: '',
    name: '',
    path: nonResourceAttributes?.path ?? '',
  };
}
