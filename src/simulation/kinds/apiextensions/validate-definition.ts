import { deepEqual } from '../../apimachinery/equality.ts';
import {
  duplicate,
  type FieldError,
  invalid,
  notSupported,
  type Path,
  path,
  required,
  tooMany,
} from '../../apimachinery/field.ts';
import { GoText } from '../../apimachinery/go-format.ts';
import {
  nameIsDNSSubdomain,
  validateImmutableField,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../../apimachinery/object-meta.ts';
import { isDNS1035Label, isDNS1123Subdomain } from '../../apimachinery/validation.ts';
import { fieldReference } from './structural/field-reference.ts';
import { validateSchema } from './validate-schema.ts';
import {
  type Definition,
  type DefinitionColumn,
  type DefinitionNames,
  type DefinitionScale,
  type DefinitionSpec,
  type DefinitionVersion,
  isConditionTrue,
} from './version.ts';

const SPEC = path('spec');
const MAX_SELECTABLE_FIELDS = 8;

/** Source: kubernetes v1.32 apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go, ValidateCustomResourceDefinition. */
export function validateDefinition(definition: Definition): FieldError[] {
  const { spec } = definition;
  const isName = (name: string, prefix: boolean): string[] => [
    ...nameIsDNSSubdomain(name, prefix),
    ...(name === `${spec?.names?.plural ?? ''}.${spec?.group ?? ''}`
      ? []
      : ['must be spec.names.plural+"."+spec.group']),
  ];
  return [
    ...validateObjectMeta(definition.metadata, false, isName, path('metadata')),
    ...validateSpec(spec ?? {}),
    ...approvalErrors(definition),
  ];
}

export function validateDefinitionUpdate(definition: Definition, old: Definition): FieldError[] {
  const [spec, before]: Partial<DefinitionSpec>[] = [definition.spec ?? {}, old.spec ?? {}];
  const fixed = isConditionTrue(old, 'Established')
    ? [
        ...validateImmutableField(spec.scope, before.scope, SPEC.child('scope')),
        ...validateImmutableField(spec.names?.kind, before.names?.kind, SPEC.child('names', 'kind')),
      ]
    : [];
  return [
    ...validateObjectMetaUpdate(definition.metadata, old.metadata, path('metadata')),
    ...validateSpec(spec),
    ...fixed,
    ...validateImmutableField(spec.group, before.group, SPEC.child('group')),
    ...validateImmutableField(spec.names?.plural, before.names?.plural, SPEC.child('names', 'plural')),
    ...storedVersionErrors(definition),
  ];
}

function storedVersionErrors({ spec, status }: Definition): FieldError[] {
  const at = path('status', 'storedVersions');
  return (status?.storedVersions ?? []).flatMap((name, i) =>
    spec?.versions?.some((version) => version.name === name)
      ? []
      : [
          invalid(
            at.index(i),
            name,
            `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`,
          ),
        ],
  );
}

function validateSpec(spec: Partial<DefinitionSpec>): FieldError[] {
  const { group = '', scope, versions = [] } = spec;
  const errors: FieldError[] = [];
  const groupProblems = isDNS1123Subdomain(group);
  if (group === '') errors.push(required(SPEC.child('group'), ''));
  else if (groupProblems.length > 0) errors.push(invalid(SPEC.child('group'), group, groupProblems.join(',')));
  else if (!group.includes('.'))
    errors.push(invalid(SPEC.child('group'), group, 'should be a domain with at least one dot'));
  if (!scope) errors.push(required(SPEC.child('scope'), ''));
  else if (scope !== 'Cluster' && scope !== 'Namespaced')
    errors.push(notSupported(SPEC.child('scope'), scope, ['Cluster', 'Namespaced']));
  versions.forEach((version, i) => {
    if (version.schema?.openAPIV3Schema === undefined)
      errors.push(required(SPEC.child('versions').index(i).child('schema', 'openAPIV3Schema'), 'schemas are required'));
  });
  errors.push(
    ...versionErrors(versions),
    ...namesErrors(spec.names),
    ...hoistedErrors(versions),
    ...conversionErrors(spec),
  );
  return errors;
}

/** Go prints the full version structs here, including pointers. The readable part of the error follows them. */
const goVersions = (versions: readonly DefinitionVersion[]): GoText =>
  new GoText(`[]apiextensions.CustomResourceDefinitionVersion{${versions.map(goVersion).join(', ')}}`);

const goVersion = ({ name, served, storage, deprecated = false }: DefinitionVersion): string =>
  `apiextensions.CustomResourceDefinitionVersion{Name:"${name}", Served:${served}, Storage:${storage}, Deprecated:${deprecated}, DeprecationWarning:(*string)(nil), Schema:(*apiextensions.CustomResourceValidation)(nil), Subresources:(*apiextensions.CustomResourceSubresources)(nil), AdditionalPrinterColumns:[]apiextensions.CustomResourceColumnDefinition(nil), SelectableFields:[]apiextensions.SelectableField(nil)}`;

function versionErrors(versions: readonly DefinitionVersion[]): FieldError[] {
  const at = SPEC.child('versions');
  const errors = versions.flatMap(({ name, deprecated, deprecationWarning }, i) => {
    const problems = isDNS1035Label(name);
    const early =
      deprecationWarning !== undefined && deprecated !== true
        ? [
            invalid(
              at.index(i).child('deprecationWarning'),
              deprecationWarning,
              'can only be set for deprecated versions',
            ),
          ]
        : [];
    return [...(problems.length === 0 ? [] : [invalid(at.index(i).child('name'), name, problems.join(','))]), ...early];
  });
  if (new Set(versions.map(({ name }) => name)).size < versions.length)
    errors.push(invalid(at, goVersions(versions), 'must contain unique version names'));
  if (versions.filter(({ storage }) => storage).length !== 1)
    errors.push(invalid(at, goVersions(versions), 'must have exactly one version marked as storage version'));
  return errors;
}

const labels = ['plural', 'singular'] as const;
const kinds = ['kind', 'listKind'] as const;

function namesErrors(names: Partial<DefinitionNames> = {}): FieldError[] {
  const at = SPEC.child('names');
  const errors = (['plural', 'singular', 'kind', 'listKind'] as const)
    .filter((field) => !names[field])
    .map((field) => required(at.child(field), ''));
  const label = (place: Path, text: string, prefix = '', value = text): FieldError[] => {
    const problems = text === '' ? [] : isDNS1035Label(text);
    return problems.length === 0 ? [] : [invalid(place, value, prefix + problems.join(','))];
  };
  for (const field of labels) errors.push(...label(at.child(field), names[field] ?? ''));
  for (const field of kinds)
    errors.push(
      ...label(
        at.child(field),
        (names[field] ?? '').toLowerCase(),
        'may have mixed case, but should otherwise match: ',
        names[field] ?? '',
      ),
    );
  names.shortNames?.forEach((name, i) => errors.push(...shortName(at.child('shortNames').index(i), name)));
  if (names.kind && names.kind === names.listKind)
    errors.push(invalid(at.child('listKind'), names.listKind, 'kind and listKind may not be the same'));
  names.categories?.forEach((name, i) => errors.push(...shortName(at.child('categories').index(i), name)));
  return errors;
}

function shortName(at: Path, name: string): FieldError[] {
  const problems = isDNS1035Label(name);
  return problems.length === 0 ? [] : [invalid(at, name, problems.join(','))];
}

/**
 * If all versions have the same value, Kubernetes reports errors at the older top-level field instead. Source:
 * apis/apiextensions/v1/conversion.go,
 * Convert_v1_CustomResourceDefinitionSpec_To_apiextensions_CustomResourceDefinitionSpec.
 */
function hoistedErrors(versions: readonly DefinitionVersion[]): FieldError[] {
  const hoist = <T>(
    of: (version: DefinitionVersion) => T | undefined,
    top: Path,
    below: string,
    check: (value: T, at: Path, version: DefinitionVersion) => FieldError[],
  ): FieldError[] => {
    const [first] = versions;
    const value = first && of(first);
    if (first === undefined) return [];
    if (versions.every((version) => deepEqual(of(version) ?? null, value ?? null)))
      return value === undefined ? [] : check(value, top, first);
    return versions.flatMap((version, i) => {
      const own = of(version);
      return own === undefined ? [] : check(own, SPEC.child('versions').index(i).child(below), version);
    });
  };
  return [
    ...hoist(
      ({ schema }) => schema?.openAPIV3Schema && schema,
      SPEC.child('validation'),
      'schema',
      (schema, at) => validateSchema(schema.openAPIV3Schema!, at.child('openAPIV3Schema')),
    ),
    ...hoist(
      ({ subresources }) => subresources,
      SPEC.child('subresources'),
      'subresources',
      ({ scale }, at) => (scale === undefined ? [] : scaleErrors(scale, at.child('scale'))),
    ),
    ...hoist(
      ({ additionalPrinterColumns: columns }) => (columns?.length ? columns : undefined),
      SPEC.child('additionalPrinterColumns'),
      'additionalPrinterColumns',
      (columns, at) => columns.flatMap((column, i) => columnErrors(column, at.index(i))),
    ),
    ...hoist(
      ({ selectableFields: fields }) => (fields?.length ? fields : undefined),
      SPEC.child('selectableFields'),
      'selectableFields',
      (fields, at, { schema }) => selectableErrors(fields, schema, at),
    ),
  ];
}

function simplePathErrors(text: string, at: Path): FieldError[] {
  if (text === '') return [invalid(at, text, 'must not be empty')];
  return text.startsWith('.') ? [] : [invalid(at, text, 'must be a simple json path starting with .')];
}

function scaleErrors(
  { specReplicasPath = '', statusReplicasPath = '', labelSelectorPath = '' }: Partial<DefinitionScale>,
  at: Path,
): FieldError[] {
  const under = (text: string, field: string, roots: readonly string[], where: string): FieldError[] => {
    const place = at.child(field);
    const problems = simplePathErrors(text, place);
    if (problems.length > 0) return problems;
    return roots.some((root) => text.startsWith(root))
      ? []
      : [invalid(place, text, `should be a json path under ${where}`)];
  };
  return [
    ...(specReplicasPath === ''
      ? [required(at.child('specReplicasPath'), '')]
      : under(specReplicasPath, 'specReplicasPath', ['.spec.'], '.spec')),
    ...(statusReplicasPath === ''
      ? [required(at.child('statusReplicasPath'), '')]
      : under(statusReplicasPath, 'statusReplicasPath', ['.status.'], '.status')),
    ...(labelSelectorPath === ''
      ? []
      : under(labelSelectorPath, 'labelSelectorPath', ['.spec.', '.status.'], 'either .spec or .status')),
  ];
}

const columnTypes = ['boolean', 'date', 'integer', 'number', 'string'];
const columnFormats = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];

function columnErrors({ name, type, format = '', jsonPath = '' }: Partial<DefinitionColumn>, at: Path): FieldError[] {
  const words = `must be one of ${columnTypes.join(',')}`;
  return [
    ...(name ? [] : [required(at.child('name'), '')]),
    ...(type === undefined
      ? [required(at.child('type'), words)]
      : columnTypes.includes(type)
        ? []
        : [invalid(at.child('type'), type, words)]),
    ...(format === '' || columnFormats.includes(format)
      ? []
      : [invalid(at.child('format'), format, `must be one of ${columnFormats.join(',')}`)]),
    ...(jsonPath === '' ? [required(at.child('JSONPath'), '')] : simplePathErrors(jsonPath, at.child('JSONPath'))),
  ];
}

function selectableErrors(
  fields: readonly { readonly jsonPath: string }[],
  schema: DefinitionVersion['schema'],
  at: Path,
): FieldError[] {
  const seen = new Set<string>();
  const errors = fields.flatMap(({ jsonPath }, i): FieldError[] => {
    const place = at.index(i).child('jsonPath');
    if (!jsonPath) return [required(place, '')];
    const found = fieldReference(jsonPath, schema?.openAPIV3Schema ?? {}, false);
    if ('problem' in found) return [invalid(place, jsonPath, `is an invalid path: ${found.problem}`)];
    const again = seen.has(jsonPath);
    seen.add(jsonPath);
    return [
      ...(found.root === 'metadata' ? [invalid(place, jsonPath, 'must not point to fields in metadata')] : []),
      ...(['string', 'boolean', 'integer'].includes(found.schema.type ?? '')
        ? []
        : [
            invalid(
              place,
              jsonPath,
              'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
            ),
          ]),
      ...(again ? [duplicate(place, jsonPath)] : []),
    ];
  });
  return seen.size > MAX_SELECTABLE_FIELDS ? [...errors, tooMany(at, seen.size, MAX_SELECTABLE_FIELDS)] : errors;
}

/** The Webhook conversion strategy is accepted, but no webhook is called. */
function conversionErrors({ conversion, preserveUnknownFields }: Partial<DefinitionSpec>): FieldError[] {
  const at = SPEC.child('conversion', 'strategy');
  const errors: FieldError[] =
    preserveUnknownFields === true
      ? [
          invalid(
            SPEC.child('preserveUnknownFields'),
            true,
            'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
          ),
        ]
      : [];
  const strategy = conversion?.strategy;
  if (conversion !== undefined && !strategy) errors.push(required(at, ''));
  else if (strategy !== undefined && strategy !== 'None' && strategy !== 'Webhook')
    errors.push(notSupported(at, strategy, ['None', 'Webhook']));
  if (strategy === 'Webhook' && !(conversion as { webhook?: { clientConfig?: object } }).webhook?.clientConfig)
    errors.push(required(SPEC.child('conversion', 'webhookClientConfig'), 'required when strategy is set to Webhook'));
  return errors;
}

const APPROVED = 'api-approved.kubernetes.io';

/**
 * Groups under k8s.io and kubernetes.io need an approval annotation. Source: pkg/apihelpers/helpers.go,
 * IsProtectedCommunityGroup and GetAPIApprovalState.
 */
function approvalErrors({ spec, metadata }: Definition): FieldError[] {
  const group = spec?.group ?? '';
  if (
    group !== 'k8s.io' &&
    group !== 'kubernetes.io' &&
    !group.endsWith('.k8s.io') &&
    !group.endsWith('.kubernetes.io')
  )
    return [];
  const at = path('metadata', 'annotations').key(APPROVED);
  const approval = metadata.annotations?.[APPROVED] ?? '';
  if (approval === '')
    return [
      required(
        at,
        'protected groups must have approval annotation "api-approved.kubernetes.io", see https://github.com/kubernetes/enhancements/pull/1111',
      ),
    ];
  if (approval.startsWith('unapproved') || /^https?:\/\/\S+$/.test(approval)) return [];
  return [
    invalid(
      at,
      approval,
      `protected groups must have approval annotation "api-approved.kubernetes.io" with either a URL or a reason starting with "unapproved", see https://github.com/kubernetes/enhancements/pull/1111`,
    ),
  ];
}
