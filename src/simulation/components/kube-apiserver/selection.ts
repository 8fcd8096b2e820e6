import { everyField, type FieldSelector, isFieldSelectorError, parseFieldSelector } from '../../apimachinery/fields.ts';
import { quote } from '../../apimachinery/go-format.ts';
import { isSelectorError, parseSelector } from '../../apimachinery/label-selector-parser.ts';
import { everything, type Selector } from '../../apimachinery/labels.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { badRequest, type Status } from '../../apimachinery/status.ts';
import type { ApiResource } from './api-resource.ts';

/** The objects that a list, watch or deletecollection selects. */
export class Selection {
  /** '' for all namespaces. */
  readonly namespace: string;
  /** Set if only objects with this name match. */
  readonly name: string | undefined;
  /** Set when the resource's indexed field must have that value. */
  readonly indexedValue: string | undefined;
  private readonly labels: Selector;
  private readonly fields: FieldSelector;
  private readonly resource: ApiResource;
  /** True if the selection depends only on namespace and name. */
  private readonly simple: boolean;
  /** True if the only selector is the indexed field, as in every kubelet's watch. */
  private readonly byIndexOnly: boolean;

  constructor(
    resource: ApiResource,
    namespace: string,
    name: string | undefined,
    labels: Selector,
    fields: FieldSelector,
  ) {
    this.resource = resource;
    this.namespace = namespace;
    this.name = name ?? fields.requiresExactMatch('metadata.name');
    this.indexedValue =
      resource.indexedFieldName === undefined ? undefined : fields.requiresExactMatch(resource.indexedFieldName);
    this.labels = labels;
    this.fields = fields;
    this.simple = labels.empty && fields.empty;
    this.byIndexOnly = this.indexedValue !== undefined && fields.requirements.length === 1;
  }

  /** True if there are label or field selectors, in which case a list's remaining items can't be counted. */
  get narrowed(): boolean {
    return !this.simple;
  }

  matches(object: KubeObject): boolean {
    const { metadata } = object;
    if (this.namespace !== '' && metadata.namespace !== this.namespace) return false;
    if (this.name !== undefined && metadata.name !== this.name) return false;
    if (this.simple) return true;
    return this.labels.matches(metadata.labels) && (this.fields.empty || this.matchesFields(object));
  }

  /** The matching objects of the watch cache, in order of (namespace, name). */
  list(): readonly KubeObject[] {
    const { shelves } = this.resource.cacher;
    if (this.name !== undefined && (this.namespace !== '' || !this.resource.kind.namespaced)) {
      const object = shelves.get(this.namespace, this.name);
      return object !== undefined && this.matches(object) ? [object] : [];
    }
    const candidates =
      this.indexedValue === undefined ? shelves.list(this.namespace) : shelves.listByField(this.indexedValue);
    if (this.simple && this.name === undefined) return candidates;
    return candidates.filter((object) => this.matches(object));
  }

  private matchesFields(object: KubeObject): boolean {
    if (this.byIndexOnly) return this.resource.indexedField!(object) === this.indexedValue;
    const selectable = this.resource.kind.strategy.selectableFields?.(object);
    return this.fields.matches((field) => {
      if (field === 'metadata.name') return object.metadata.name ?? '';
      if (field === 'metadata.namespace') return object.metadata.namespace ?? '';
      return selectable?.[field] ?? '';
    });
  }
}

/** Parses a request's selectors. Returns a failure Status if they're malformed or use unknown fields. */
export function select(
  resource: ApiResource,
  namespace: string,
  name: string | undefined,
  labelSelector = '',
  fieldSelector = '',
): Selection | Status {
  const labels = labelSelector === '' ? everything : parseSelector(labelSelector);
  if (isSelectorError(labels)) return badRequest(labels.error);
  const fields = fieldSelector === '' ? everyField : parseFieldSelector(fieldSelector);
  if (isFieldSelectorError(fields)) return badRequest(fields.error);
  for (const { field } of fields.requirements)
    if (!resource.selectableFields.has(field)) return badRequest(unknownField(resource, field));
  return new Selection(resource, namespace, name, labels, fields);
}

/**
 * The error text differs for kinds with their own selectable fields and for custom resources. Source: kubernetes v1.32
 * pkg/apis/<group>/v1/conversion.go; apimachinery runtime/conversion.go, DefaultMetaV1FieldSelectorConversion.
 */
function unknownField(resource: ApiResource, field: string): string {
  if (resource.id === 'batch/jobs') return `field label ${quote(field)} not supported for batchv1.Job`;
  if (resource.kind.strategy.selectableFields || resource.kind.schema !== undefined)
    return `field label not supported: ${field}`;
  return `${quote(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`;
}
