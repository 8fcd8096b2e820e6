import { deepEqual } from '../../apimachinery/equality.ts';
import { type ErrorList, type FieldError, invalid, path } from '../../apimachinery/field.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { nameIsDNSSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../../apimachinery/object-meta.ts';
import { withField } from '../fill.ts';
import type { Kind, ScalePaths, Strategy } from '../kind.ts';
import { withGeneration } from '../strategies.ts';
import { valueAt } from './field-path.ts';
import { customPrinter, fieldsOf } from './printer.ts';
import { selectableFieldsOf } from './selectable-fields.ts';
import { addDefaults } from './structural/default.ts';
import { withoutNulls } from './structural/nulls.ts';
import { validateEmbedded } from './structural/embedded.ts';
import { validateLists } from './structural/lists.ts';
import type { JsonSchema } from './structural/schema.ts';
import { structuralMergeType } from '../schema/structural-merge-type.ts';
import { RuleValidator } from './structural/rules.ts';
import { validateValue } from './structural/validate.ts';
import type { Definition, DefinitionScale, DefinitionVersion } from './version.ts';

/**
 * Builds the Kind that serves one version of a CRD. Its `default` returns objects in the storage version. Source:
 * kubernetes v1.32 apiextensions-apiserver pkg/apiserver/customresource_handler.go, getOrCreateServingInfoFor.
 */
export function customKind(definition: Definition, version: DefinitionVersion): Kind {
  const { group, scope, versions } = definition.spec;
  const {
    plural,
    singular = '',
    kind,
    listKind,
    shortNames = [],
    categories = [],
  } = definition.status?.acceptedNames ?? definition.spec.names;
  const schema = version.schema?.openAPIV3Schema ?? {};
  const namespaced = scope === 'Namespaced';
  const storedVersion = `${group}/${versions.find(({ storage }) => storage)?.name ?? version.name}`;
  const { status, scale } = version.subresources ?? {};
  return {
    group,
    version: version.name,
    kind,
    listKind,
    resource: plural,
    singular,
    shortNames,
    categories,
    namespaced,
    schema,
    mergeType: structuralMergeType(schema),
    etcdPrefix: `${group}/${plural}`,
    subresources: [...(scale === undefined ? [] : ['scale']), ...(status === undefined ? [] : ['status'])],
    default: (object) => withField(withoutNulls(addDefaults(object, schema), schema), 'apiVersion', storedVersion),
    strategy: strategyOf(schema, namespaced, status !== undefined, scale, version),
    printer: customPrinter(version),
    ...(scale === undefined ? {} : { scale: { selector: selectorOf(scale), paths: pathsOf(scale) } }),
    ...(version.deprecated === true
      ? { deprecationWarning: version.deprecationWarning ?? `${group}/${version.name} ${kind} is deprecated` }
      : {}),
  };
}

/** Source: kubernetes v1.32 apiextensions-apiserver pkg/registry/customresource/strategy.go and status_strategy.go. */
function strategyOf(
  schema: JsonSchema,
  namespaced: boolean,
  hasStatus: boolean,
  scale: DefinitionScale | undefined,
  version: DefinitionVersion,
): Strategy {
  const rules = new RuleValidator(schema);
  const check = (object: KubeObject, old: KubeObject | undefined): ErrorList =>
    validate(object, old, schema, rules, scale);
  const metadata = path('metadata');
  const updateErrors = (object: KubeObject, old: KubeObject): ErrorList => [
    ...validateObjectMetaUpdate(object.metadata, old.metadata, metadata),
    ...check(object, old),
  ];
  const fields = version.selectableFields ?? [];
  return {
    prepareForCreate: (object) => withGeneration(hasStatus ? withField(object, 'status', undefined) : object, 1),
    prepareForUpdate: (object, old) => countChange(hasStatus ? withField(object, 'status', old.status) : object, old),
    validate: (object) => [
      ...validateObjectMeta(object.metadata, namespaced, nameIsDNSSubdomain, metadata),
      ...check(object, undefined),
    ],
    validateUpdate: updateErrors,
    warningsOnCreate: (object) => finalizerWarnings(object, undefined),
    warningsOnUpdate: finalizerWarnings,
    ...(hasStatus
      ? {
          prepareForStatusUpdate: (object: KubeObject, old: KubeObject) => withStatusOf(object, old),
          validateStatusUpdate: updateErrors,
        }
      : {}),
    allowUnconditionalUpdate: false,
    ...(fields.length > 0 ? { selectableFields: selectableFieldsOf(fields) } : {}),
  };
}

function validate(
  object: KubeObject,
  old: KubeObject | undefined,
  schema: JsonSchema,
  rules: RuleValidator,
  scale: DefinitionScale | undefined,
): ErrorList {
  const errors = [
    ...validateValue(object, schema, '', old),
    ...validateEmbedded(object, schema),
    ...validateLists(object, schema, ''),
    ...validateScale(object, scale),
  ];
  if (errors.some(blocksRules) && !rules.empty) return [...errors, invalid(undefined, null, NOT_CHECKED)];
  return [...errors, ...rules.validate(object, old)];
}

const NOT_CHECKED =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation';
const blocking = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);
const blocksRules = ({ type }: FieldError): boolean => blocking.has(type);

/** Source: kubernetes v1.32 apiextensions-apiserver pkg/registry/customresource/validator.go, ValidateScaleSpec and ValidateScaleStatus. */
function validateScale(object: KubeObject, scale: DefinitionScale | undefined): FieldError[] {
  if (scale === undefined) return [];
  return [scale.specReplicasPath, scale.statusReplicasPath].flatMap((place) => {
    const value = valueAt(object, fieldsOf(place));
    if (typeof value !== 'number') return [];
    if (value < 0) return [invalid(path(place), value, 'should be a non-negative integer')];
    return value > 2_147_483_647 ? [invalid(path(place), value, 'should be less than or equal to 2147483647')] : [];
  });
}

function countChange(object: KubeObject, old: KubeObject): KubeObject {
  const { metadata: _, apiVersion: __, ...content } = object;
  const { metadata: ___, apiVersion: ____, ...before } = old;
  return withGeneration(
    object,
    deepEqual(content, before) ? old.metadata.generation : (old.metadata.generation ?? 0) + 1,
  );
}

function withStatusOf(object: KubeObject, old: KubeObject): KubeObject {
  const { managedFields } = object.metadata;
  const metadata = withField(
    withField(old.metadata, 'managedFields', managedFields),
    'resourceVersion',
    object.metadata.resourceVersion,
  );
  return withField(withField(old, 'status', object.status), 'metadata', metadata);
}

/** Source: kubernetes v1.32 apiextensions-apiserver pkg/registry/customresource/strategy.go, generateWarningsFromObj. */
function finalizerWarnings(object: KubeObject, old: KubeObject | undefined): string[] {
  const { finalizers = [] } = object.metadata;
  if (finalizers === old?.metadata.finalizers) return [];
  const fresh = finalizers.filter(
    (name) =>
      !name.includes('/') &&
      name !== 'orphan' &&
      name !== 'foregroundDeletion' &&
      !old?.metadata.finalizers?.includes(name),
  );
  return fresh.map(
    (name) =>
      `metadata.finalizers: "${name}": prefer a domain-qualified finalizer name including a path (/) to avoid accidental conflicts with other finalizer writers`,
  );
}

function pathsOf({ specReplicasPath, statusReplicasPath }: DefinitionScale): ScalePaths {
  return { spec: fieldsOf(specReplicasPath), status: fieldsOf(statusReplicasPath), specText: specReplicasPath };
}

function selectorOf({ labelSelectorPath }: DefinitionScale): (object: KubeObject) => string {
  const fields = labelSelectorPath === undefined ? [] : fieldsOf(labelSelectorPath);
  return (object) => (fields.length === 0 ? '' : String(valueAt(object, fields) ?? ''));
}
