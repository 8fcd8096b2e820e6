import type { TokenReviewSpec } from 'kubernetes-types/authentication/v1.d.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { badRequest, type Status } from '../../../apimachinery/status.ts';
import type { UserInfo } from '../authentication.ts';
import type { Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';

const infoOf = ({ name, uid, groups, extra }: UserInfo): object => ({
  username: name,
  ...(uid ? { uid } : {}),
  ...(groups.length > 0 ? { groups } : {}),
  ...(extra ? { extra } : {}),
});

/**
 * Returns the requesting user's identity. Source: kubernetes v1.32
 * pkg/registry/authentication/selfsubjectreview/rest.go.
 */
export function selfSubjectReview(_server: ApiServer, scope: Scope): object {
  return { userInfo: infoOf(scope.user) };
}

/**
 * Authenticates a token and returns its user. Source: kubernetes v1.32
 * pkg/registry/authentication/tokenreview/storage.go.
 */
export function tokenReview(server: ApiServer, _scope: Scope, review: KubeObject): object | Status {
  const { token = '', audiences = [] } = (review.spec ?? {}) as TokenReviewSpec;
  if (token === '') return badRequest('token is required for TokenReview in authentication');
  const believed = server.access.tokens.believe(token, audiences);
  if (typeof believed === 'string') return { user: {}, error: believed };
  return { authenticated: true, user: infoOf(believed.user), audiences: believed.audiences };
}
