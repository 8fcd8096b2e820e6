import type { PolicyRule, RoleRef, Subject } from 'kubernetes-types/rbac/v1.d.ts';
import { append, getOrInsert } from '../../../../protocol/collections.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiResource, ResourceTable } from '../api-resource.ts';
import { serviceAccountUser, type UserInfo } from '../authentication.ts';

export const RBAC_GROUP = 'rbac.authorization.k8s.io';

/** The permissions that one binding grants to a subject. */
export interface Grant {
  readonly binding: KubeObject;
  readonly subject: Subject;
  /** Undefined if the referenced role doesn't exist. */
  readonly rules: readonly PolicyRule[] | undefined;
}

const NOTHING: readonly Grant[] = Object.freeze([]);

/**
 * Indexes the cached roles and bindings by subject. `generation` increases on every change. Source: kubernetes v1.32
 * pkg/registry/rbac/validation/rule.go, DefaultRuleResolver.
 */
export class RbacBooks {
  generation = 0;
  private readonly clusterRoles: ApiResource | undefined;
  private readonly roles: ApiResource | undefined;
  private readonly clusterRoleBindings: ApiResource | undefined;
  private readonly roleBindings: ApiResource | undefined;
  private indexed = -1;
  /** Bindings by namespace ('' for cluster-wide) and subject, sorted by name. */
  private readonly bySubject = new Map<
    string,
    Map<string, { readonly binding: KubeObject; readonly subject: Subject }[]>
  >();

  constructor(resources: ResourceTable) {
    const find = (resource: string): ApiResource | undefined => {
      const found = resources.get(RBAC_GROUP, resource);
      if (found !== undefined)
        found.cacher.listener = { filled: () => void this.generation++, changed: () => void this.generation++ };
      return found;
    };
    this.clusterRoles = find('clusterroles');
    this.roles = find('roles');
    this.clusterRoleBindings = find('clusterrolebindings');
    this.roleBindings = find('rolebindings');
  }

  /** True when all four caches are filled. */
  get ready(): boolean {
    return [this.clusterRoles, this.roles, this.clusterRoleBindings, this.roleBindings].every(
      (resource) => resource === undefined || resource.cacher.ready,
    );
  }

  /** Returns a user's grants in a namespace ('' for cluster-wide), sorted by binding name. */
  grants({ name, groups }: UserInfo, namespace: string): readonly Grant[] {
    this.index();
    const bindings = this.bySubject.get(namespace);
    if (bindings === undefined) return NOTHING;
    const found = new Map<KubeObject, Subject>();
    for (const key of [`User ${name}`, ...groups.map((group) => `Group ${group}`)]) {
      for (const { binding, subject } of bindings.get(key) ?? []) if (!found.has(binding)) found.set(binding, subject);
    }
    const grants = [...found].map(([binding, subject]) => ({
      binding,
      subject,
      rules: this.rulesOf(binding.roleRef as RoleRef, namespace),
    }));
    return grants.sort((a, b) => (a.binding.metadata.name! < b.binding.metadata.name! ? -1 : 1));
  }

  /** Returns the rules of the role that a binding in this namespace references, or undefined if it doesn't exist. */
  rulesOf({ kind, name }: RoleRef, namespace: string): readonly PolicyRule[] | undefined {
    const role = kind === 'ClusterRole' ? this.clusterRoles?.cached('', name) : this.roles?.cached(namespace, name);
    return role && ((role.rules ?? []) as readonly PolicyRule[]);
  }

  /** Rebuilds the whole index after any change, because changes are rare. */
  private index(): void {
    if (this.indexed === this.generation) return;
    this.indexed = this.generation;
    this.bySubject.clear();
    for (const resource of [this.clusterRoleBindings, this.roleBindings])
      for (const binding of resource?.cacher.shelves.list('') ?? []) this.file(binding);
  }

  private file(binding: KubeObject): void {
    const { namespace = '' } = binding.metadata;
    const bindings = getOrInsert(this.bySubject, namespace, () => new Map());
    for (const subject of (binding.subjects ?? []) as readonly Subject[]) {
      const key =
        subject.kind === 'ServiceAccount'
          ? `User ${serviceAccountUser(subject.namespace || namespace, subject.name)}`
          : `${subject.kind} ${subject.name}`;
      append(bindings, key, { binding, subject });
    }
  }
}
