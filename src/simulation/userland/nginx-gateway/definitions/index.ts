import { toYaml } from '../../../../yaml/index.ts';
import type { DefinitionColumn, DefinitionNames } from '../../../kinds/apiextensions/version.ts';
import type { JsonSchema } from '../../../kinds/apiextensions/structural/schema.ts';
import { GROUP } from '../objects.ts';
import { gateway, gatewayClass, referenceGrant } from './gateway.ts';
import { httpRoute } from './http-route.ts';

const column = (name: string, jsonPath: string, more: Partial<DefinitionColumn> = {}): DefinitionColumn => ({
  name,
  jsonPath,
  type: 'string',
  ...more,
});
const age = column('Age', '.metadata.creationTimestamp', { type: 'date' });

/** Included as in the published CRDs, because the editor suggests only fields that the schema names. */
const EVERY_OBJECT = { apiVersion: { type: 'string' }, kind: { type: 'string' }, metadata: { type: 'object' } };

/** The first of `versions` is the storage version. */
function definition(
  names: DefinitionNames,
  versions: readonly string[],
  schema: JsonSchema,
  columns: readonly DefinitionColumn[],
): string {
  const served = versions.map((name, i) => ({
    name,
    served: true,
    storage: i === 0,
    schema: { openAPIV3Schema: { ...schema, properties: { ...EVERY_OBJECT, ...schema.properties } } },
    ...(schema.properties?.['status'] ? { subresources: { status: {} } } : {}),
    additionalPrinterColumns: columns,
  }));
  return toYaml({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: {
      name: `${names.plural}.${GROUP}`,
      annotations: {
        'api-approved.kubernetes.io': 'https://github.com/kubernetes-sigs/gateway-api/pull/3328',
        'gateway.networking.k8s.io/bundle-version': 'v1.2.0',
        'gateway.networking.k8s.io/channel': 'standard',
      },
    },
    spec: {
      group: GROUP,
      scope: names.kind === 'GatewayClass' ? 'Cluster' : 'Namespaced',
      names: { ...names, categories: ['gateway-api'] },
      versions: served,
    },
  });
}

const both = ['v1', 'v1beta1'];

/**
 * The CRDs of the Gateway API's standard install. Differs: there is no GRPCRoute definition, and only the common field
 * validation rules are included.
 */
export const gatewayDefinitions = (): string =>
  [
    definition(
      { plural: 'gatewayclasses', singular: 'gatewayclass', kind: 'GatewayClass', shortNames: ['gc'] },
      both,
      gatewayClass,
      [
        column('Controller', '.spec.controllerName'),
        column('Accepted', '.status.conditions[?(@.type=="Accepted")].status'),
        age,
        column('Description', '.spec.description', { priority: 1 }),
      ],
    ),
    definition({ plural: 'gateways', singular: 'gateway', kind: 'Gateway', shortNames: ['gtw'] }, both, gateway, [
      column('Class', '.spec.gatewayClassName'),
      column('Address', '.status.addresses[*].value'),
      column('Programmed', '.status.conditions[?(@.type=="Programmed")].status'),
      age,
    ]),
    definition({ plural: 'httproutes', singular: 'httproute', kind: 'HTTPRoute' }, both, httpRoute, [
      column('Hostnames', '.spec.hostnames'),
      age,
    ]),
    definition(
      { plural: 'referencegrants', singular: 'referencegrant', kind: 'ReferenceGrant', shortNames: ['refgrant'] },
      ['v1beta1'],
      referenceGrant,
      [age],
    ),
  ].join('---\n');
