import { parseApiVersion } from '../../../../apimachinery/group.ts';
import { isSelectorError, parseSelector } from '../../../../apimachinery/label-selector-parser.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import type { Target } from './plan.ts';

/** An object being built. If `hashed`, a content hash is appended to its name at the end. */
export interface Resource {
  readonly object: KubeObject;
  readonly hashed: boolean;
  /** The identities that it had before a kustomization changed its name or namespace. Selectors match these too. */
  readonly earlierIds?: readonly Target[];
}

export const idOf = ({ apiVersion, kind, metadata }: KubeObject): Target => ({
  ...parseApiVersion(apiVersion ?? ''),
  kind,
  name: metadata?.name,
  namespace: metadata?.namespace,
});

export const idsOf = ({ object, earlierIds = [] }: Resource): readonly Target[] => [...earlierIds, idOf(object)];

/** As in Kustomize's errors: `Deployment.v1.apps/web.[noNs]`. */
export const idText = ({ kind, version, group, name, namespace }: Target): string =>
  `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}/${name || '[noName]'}.${namespace || '[noNs]'}`;

export const ID_FIELDS = ['group', 'version', 'kind', 'name', 'namespace'] as const;

/** Whether one of the resource's identities has every part that the selector sets. */
export const hasId = (resource: Resource, selector: Target): boolean =>
  idsOf(resource).some((id) => ID_FIELDS.every((field) => !selector[field] || selector[field] === id[field]));

export function matchesSelectors({ metadata }: KubeObject, { labelSelector, annotationSelector }: Target): boolean {
  const matches = (text = '', values: Readonly<Record<string, string>> = {}): boolean => {
    const selector = parseSelector(text);
    return !isSelectorError(selector) && selector.matches(values);
  };
  return matches(labelSelector, metadata.labels) && matches(annotationSelector, metadata.annotations);
}
