import type { KubeObject } from '../../apimachinery/meta.ts';
import { declareKind } from '../declare.ts';
import type { Kind } from '../kind.ts';

const AUTHENTICATION = 'authentication.k8s.io';
const AUTHORIZATION = 'authorization.k8s.io';

const question = (group: string, kind: string, namespaced = false): Kind =>
  declareKind<KubeObject>({
    group,
    version: 'v1',
    kind,
    resource: `${kind.toLowerCase()}s`,
    shortNames: [],
    categories: [],
    namespaced,
    subresources: [],
    etcdPrefix: '',
  });

/**
 * The review kinds. Creating one returns a result and stores nothing. Source: kubernetes v1.32
 * pkg/registry/authentication/rest and authorization/rest.
 */
export const reviewKinds: readonly Kind[] = [
  question(AUTHENTICATION, 'SelfSubjectReview'),
  question(AUTHENTICATION, 'TokenReview'),
  question(AUTHORIZATION, 'LocalSubjectAccessReview', true),
  question(AUTHORIZATION, 'SelfSubjectAccessReview'),
  question(AUTHORIZATION, 'SelfSubjectRulesReview'),
  question(AUTHORIZATION, 'SubjectAccessReview'),
];
