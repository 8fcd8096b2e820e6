import type { UserInfo } from './authentication.ts';

/**
 * The request attributes to authorize. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/authorization/authorizer/interfaces.go.
 */
export interface Attributes {
  readonly user: UserInfo;
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  /** Set for a non-resource URL such as `/healthz`, in which case the resource fields are empty. */
  readonly path?: string;
  /** Set for a list or watch. */
  readonly fieldSelector?: string;
}

/** `noOpinion` defers to the next authorizer. If no authorizer has an opinion, the request is denied. */
export interface AccessVerdict {
  readonly decision: 'allow' | 'deny' | 'noOpinion';
  /** The binding that allowed the request, or the authorizer's reason for not allowing it. */
  readonly reason: string;
}

export interface Authorizer {
  authorize(attributes: Attributes): AccessVerdict;
}

export const allow: AccessVerdict = Object.freeze({ decision: 'allow', reason: '' });
export const noOpinion: AccessVerdict = Object.freeze({ decision: 'noOpinion', reason: '' });

/**
 * Consults the authorizers in order and returns the first decision. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/authorization/union/union.go.
 */
export function unionAuthorizer(authorizers: readonly Authorizer[]): Authorizer {
  return {
    authorize: (attributes) => {
      let reasons = '';
      for (const authorizer of authorizers) {
        const verdict = authorizer.authorize(attributes);
        if (verdict.decision !== 'noOpinion') return verdict;
        if (verdict.reason !== '') reasons += reasons === '' ? verdict.reason : `\n${verdict.reason}`;
      }
      return reasons === '' ? noOpinion : { decision: 'noOpinion', reason: reasons };
    },
  };
}

const markup = new Map([
  ['&', '&amp;'],
  ['<', '&lt;'],
  ['>', '&gt;'],
]);

/**
 * Builds the message of a 403 response. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go, forbiddenMessage.
 */
export function forbiddenReason(attributes: Attributes, reason = ''): string {
  const words = wordsOf(attributes).replace(/[&<>]/g, (letter) => markup.get(letter)!);
  return reason === '' ? words : `${words}: ${reason}`;
}

function wordsOf({ user, verb, group, resource, subresource, namespace, path }: Attributes): string {
  const who = quoted(user.name);
  if (path !== undefined) return `User ${who} cannot ${verb} path ${quoted(path)}`;
  const what = subresource === '' ? resource : `${resource}/${subresource}`;
  const where = namespace === '' ? 'at the cluster scope' : `in the namespace ${quoted(namespace)}`;
  return `User ${who} cannot ${verb} resource ${quoted(what)} in API group ${quoted(group)} ${where}`;
}

const quoted = (text: string): string => JSON.stringify(text);
