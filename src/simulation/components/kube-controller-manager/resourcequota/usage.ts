import type { ResourceQuota } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject, Typed } from '../../../apimachinery/meta.ts';
import type { ResourceList } from '../../../kinds/core/pod/amounts.ts';
import { addLists, inAllScopes, mask, namesOf } from '../../../kinds/quota/amounts.ts';
import { evaluatorFor } from '../../../kinds/quota/evaluator.ts';

export type QuotaObject = Typed<ResourceQuota>;

/** The resources that may be counted, by `resource` or `resource.group`, with the objects of the quota's namespace. */
export type Contents = Iterable<readonly [resource: string, objects: () => Iterable<KubeObject>]>;

/**
 * Returns the usage of each resource that a quota limits, omitting resources that have no evaluator. Source: kubernetes
 * v1.32 staging apiserver pkg/quota/v1/resources.go, CalculateUsage.
 */
export function usageOf(quota: QuotaObject, contents: Contents, nowUs: number): ResourceList {
  const hard = namesOf((quota.spec?.hard ?? {}) as ResourceList);
  let used: ResourceList = {};
  for (const [resource, objects] of contents) {
    const evaluator = evaluatorFor(resource);
    const names = evaluator?.matchingResources(hard) ?? [];
    if (evaluator === undefined || names.length === 0) continue;
    used = { ...used, ...Object.fromEntries(names.map((name) => [name, '0'])) };
    for (const object of objects())
      if (inAllScopes(evaluator, quota.spec, object))
        used = addLists(used, mask(evaluator.usage(object, nowUs), names));
  }
  return mask(used, hard);
}

/** Whether a quota counts objects of that resource. */
export function counts(quota: QuotaObject, resource: string): boolean {
  return (
    (evaluatorFor(resource)?.matchingResources(namesOf((quota.status?.hard ?? quota.spec?.hard ?? {}) as ResourceList))
      .length ?? 0) > 0
  );
}
