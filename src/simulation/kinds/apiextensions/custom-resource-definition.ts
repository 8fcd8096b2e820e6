import { deepEqual } from '../../apimachinery/equality.ts';
import { validateObjectMetaUpdate } from '../../apimachinery/object-meta.ts';
import { path } from '../../apimachinery/field.ts';
import { changeField, fill, withField } from '../fill.ts';
import type { Kind } from '../kind.ts';
import { createdAtPrinter } from '../rbac/rules.ts';
import { keepAllButStatus, withGeneration } from '../strategies.ts';
import { definitionValidationModule } from './lazy.ts';
import type { Definition, DefinitionSpec, DefinitionVersion } from './version.ts';

/**
 * The CRD controllers write the conditions and accepted names. Source: kubernetes v1.32 apiextensions-apiserver
 * pkg/registry/customresourcedefinition/strategy.go.
 */
export const customResourceDefinitionKind: Kind<Definition> = {
  group: 'apiextensions.k8s.io',
  version: 'v1',
  kind: 'CustomResourceDefinition',
  resource: 'customresourcedefinitions',
  singular: 'customresourcedefinition',
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  namespaced: false,
  subresources: ['status'],
  etcdPrefix: 'apiextensions.k8s.io/customresourcedefinitions',
  default: (definition) => changeField(definition, 'spec', defaultSpec),
  strategy: {
    prepareForCreate: (definition) =>
      withGeneration(
        {
          ...definition,
          status: withStoredVersion(definition, {
            conditions: [],
            acceptedNames: { plural: '', kind: '' },
            storedVersions: [],
          }),
        },
        1,
      ),
    prepareForUpdate: (definition, old) => {
      const next = withField(definition, 'status', withStoredVersion(definition, old.status ?? {}));
      return withGeneration(
        next,
        deepEqual(definition.spec, old.spec) ? old.metadata.generation : (old.metadata.generation ?? 0) + 1,
      );
    },
    prepareForStatusUpdate: (definition, old) => keepAllButStatus(definition, old),
    validate: (definition) => definitionValidationModule.get().validateDefinition(definition),
    validateUpdate: (definition, old) => definitionValidationModule.get().validateDefinitionUpdate(definition, old),
    validateStatusUpdate: (definition, old) =>
      validateObjectMetaUpdate(definition.metadata, old.metadata, path('metadata')),
    allowUnconditionalUpdate: false,
  },
  printer: createdAtPrinter,
};

/** Source: kubernetes v1.32 apiextensions-apiserver pkg/apis/apiextensions/v1/defaults.go. */
function defaultSpec(spec: DefinitionSpec): DefinitionSpec {
  const named = changeField(spec, 'names', (names) =>
    fill(names, { singular: names.kind?.toLowerCase(), listKind: names.kind ? `${names.kind}List` : '' }),
  );
  return fill(named, { conversion: { strategy: 'None' } });
}

/** Every version that was ever stored stays in the list. */
function withStoredVersion(
  { spec }: Definition,
  status: NonNullable<Definition['status']>,
): NonNullable<Definition['status']> {
  const stored = (spec?.versions ?? []).filter((version: DefinitionVersion) => version.storage).map(({ name }) => name);
  const { storedVersions = [] } = status;
  const fresh = stored.filter((name) => !storedVersions.includes(name));
  return fresh.length === 0 ? status : { ...status, storedVersions: [...storedVersions, ...fresh] };
}
