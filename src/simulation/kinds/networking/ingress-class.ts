import type { IngressClass, IngressClassParametersReference } from 'kubernetes-types/networking/v1.d.ts';
import { forbidden, path, required, tooLong } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { validateImmutableField } from '../../apimachinery/object-meta.ts';
import { isDNS1123Label } from '../../apimachinery/validation.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn } from '../columns.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill } from '../fill.ts';
import type { Printer } from '../kind.ts';
import { domainPathErrors } from '../domain-path.ts';
import { generationOnly } from '../strategies.ts';
import { invalidFor, oneOf } from '../values.ts';
import { referenceErrors } from './reference.ts';

const maxControllerLength = 250;

const printer = (marksDefault: boolean): Printer<Typed<IngressClass>> => ({
  columns: [
    nameColumn,
    column('Controller', 'Controller that is responsible for handling this class'),
    column('Parameters', 'A reference to a resource with additional parameters'),
    ageColumn,
  ],
  row: ({ metadata, spec }, nowUs) => [
    `${metadata.name}${marksDefault && metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true' ? ' (default)' : ''}`,
    spec?.controller ?? '',
    parameterText(spec),
    ageOf(metadata.creationTimestamp, nowUs),
  ],
});

/** Source: kubernetes v1.32 pkg/registry/networking/ingressclass/strategy.go. */
export const ingressClassKind = declareKind<Typed<IngressClass>>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'IngressClass',
  resource: 'ingressclasses',
  shortNames: [],
  categories: [],
  namespaced: false,
  subresources: [],
  etcdPrefix: 'ingressclasses',
  default: (it) =>
    changeField(it, 'spec', (spec) =>
      changeField(spec, 'parameters', (parameters) => fill(parameters, { scope: 'Cluster' })),
    ),
  strategy: {
    ...generationOnly(),
    validate,
    validateUpdate: (it, old) => [
      ...validateImmutableField(it.spec?.controller, old.spec?.controller, path('spec', 'controller')),
      ...validate(it),
    ],
  },
  printer: printer(false),
  inRelease: (release) => (release.has('MarksDefaultIngressClass') ? { printer: printer(true) } : {}),
});

function parameterText(spec: IngressClass['spec']): string {
  const parameters = spec?.parameters;
  if (!parameters) return '<none>';
  return parameters.apiGroup
    ? `${parameters.kind}.${parameters.apiGroup}/${parameters.name}`
    : `${parameters.kind}/${parameters.name}`;
}

/** Source: kubernetes v1.32 pkg/apis/networking/validation, validateIngressClassSpec. */
function validate(it: Typed<IngressClass>): FieldError[] {
  const at = path('spec', 'controller');
  const controller = it.spec?.controller ?? '';
  const long = controller.length > maxControllerLength ? [tooLong(at, maxControllerLength)] : [];
  return [
    ...long,
    ...domainPathErrors(controller, at),
    ...validateParameters(it.spec?.parameters, path('spec', 'parameters')),
  ];
}

function validateParameters(parameters: IngressClassParametersReference | undefined, at: Path): FieldError[] {
  if (!parameters) return [];
  const { scope, namespace } = parameters;
  const errors = referenceErrors(parameters, at);
  if (scope == null) return [...errors, required(at.child('scope'), '')];
  const place = at.child('namespace');
  if (scope === 'Namespace' && namespace == null)
    return [...errors, required(place, "`parameters.scope` is set to 'Namespace'")];
  if (scope === 'Namespace') return [...errors, ...invalidFor(place, namespace, isDNS1123Label(namespace ?? ''))];
  if (scope === 'Cluster' && namespace != null)
    return [...errors, forbidden(place, "`parameters.scope` is set to 'Cluster'")];
  return [...errors, ...oneOf(scope, ['Cluster', 'Namespace'], at.child('scope'))];
}
