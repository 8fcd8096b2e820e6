import type { Subject } from 'kubernetes-types/rbac/v1.d.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import { ruleMatches } from '../../../apimachinery/policy-rule.ts';
import { notFound } from '../../../apimachinery/status.ts';
import type { UserInfo } from '../authentication.ts';
import { type Attributes, type Authorizer, noOpinion, type AccessVerdict } from '../authorization.ts';
import { type Grant, RBAC_GROUP, type RbacBooks } from './books.ts';
import { Decisions } from './decisions.ts';
import { rulesAllow } from './rules.ts';

/** One user's cached grants and decisions. */
interface Known {
  readonly cluster: readonly Grant[];
  readonly byNamespace: Map<string, readonly Grant[]>;
  readonly decisions: Decisions;
}

/**
 * Allows a request if a role bound to the user or one of their groups allows it. Decisions are cached until a role or
 * binding changes. Source: kubernetes v1.32 plugin/pkg/auth/authorizer/rbac/rbac.go.
 */
export class RbacAuthorizer implements Authorizer {
  readonly books: RbacBooks;
  private known = new WeakMap<UserInfo, Known>();
  private generation = -1;

  constructor(books: RbacBooks) {
    this.books = books;
  }

  authorize(attributes: Attributes): AccessVerdict {
    const known = this.knownOf(attributes.user);
    return known.decisions.find(attributes) ?? this.decide(attributes, known);
  }

  /** Returns all of the user's grants in a namespace, cluster-wide grants first. */
  grants(user: UserInfo, namespace: string): readonly Grant[] {
    const known = this.knownOf(user);
    return namespace === '' ? known.cluster : [...known.cluster, ...this.inNamespace(user, namespace, known)];
  }

  private knownOf(user: UserInfo): Known {
    if (this.generation !== this.books.generation) {
      this.generation = this.books.generation;
      this.known = new WeakMap();
    }
    return getOrInsert(this.known, user, () => ({
      cluster: this.books.grants(user, ''),
      byNamespace: new Map(),
      decisions: new Decisions(),
    }));
  }

  private inNamespace(user: UserInfo, namespace: string, { byNamespace }: Known): readonly Grant[] {
    return getOrInsert(byNamespace, namespace, () => this.books.grants(user, namespace));
  }

  private decide(attributes: Attributes, known: Known): AccessVerdict {
    const everywhere = allowedBy(known.cluster, attributes);
    const local =
      everywhere !== undefined || attributes.namespace === ''
        ? []
        : this.inNamespace(attributes.user, attributes.namespace, known);
    const verdict = everywhere ?? allowedBy(local, attributes) ?? refusal([...known.cluster, ...local]);
    // Don't cache decisions that depend on a resource name or a path, since the next request may differ.
    if (attributes.path === undefined && !namesObjects(attributes, known.cluster) && !namesObjects(attributes, local))
      known.decisions.keep(attributes, verdict, everywhere !== undefined);
    return verdict;
  }
}

const namesObjects = (attributes: Attributes, grants: readonly Grant[]): boolean =>
  grants.some(({ rules }) => rules?.some((rule) => rule.resourceNames?.length && ruleMatches(attributes, rule)));

function allowedBy(grants: readonly Grant[], attributes: Attributes): AccessVerdict | undefined {
  const grant = grants.find(({ rules }) => rules !== undefined && rulesAllow(attributes, rules));
  return grant && { decision: 'allow', reason: `RBAC: allowed by ${describe(grant)}` };
}

function refusal(grants: readonly Grant[]): AccessVerdict {
  const missing = new Set(
    grants
      .filter(({ rules }) => rules === undefined)
      .map(({ binding }) => notFound(RBAC_GROUP, binding.roleRef.kind.toLowerCase(), binding.roleRef.name).message!),
  );
  if (missing.size === 0) return noOpinion;
  const [first, ...more] = missing;
  return { decision: 'noOpinion', reason: `RBAC: ${more.length === 0 ? first : `[${[...missing].join(', ')}]`}` };
}

/** `ClusterRoleBinding "b" of ClusterRole "r" to User "u"`. Source: kubernetes v1.32 pkg/registry/rbac/validation/rule.go, clusterRoleBindingDescriber and roleBindingDescriber. */
function describe({
  binding: {
    metadata: { name, namespace },
    roleRef,
  },
  subject,
}: Grant): string {
  const binding = namespace ? `RoleBinding "${name}/${namespace}"` : `ClusterRoleBinding "${name}"`;
  return `${binding} of ${roleRef.kind} "${roleRef.name}" to ${describeSubject(subject, namespace ?? '')}`;
}

const describeSubject = ({ kind, name, namespace }: Subject, bindingNamespace: string): string =>
  kind === 'ServiceAccount' ? `${kind} "${name}/${namespace || bindingNamespace}"` : `${kind} "${name}"`;
