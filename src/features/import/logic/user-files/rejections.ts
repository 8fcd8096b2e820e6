import { listOf } from '../../../../diagnosis/routes.ts';
import { nearest } from '../../../../protocol/validation/nearest.ts';
import { apiVersionOf, parseApiVersion } from '../../../../simulation/apimachinery/group.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import { builtInKind } from '../../../../simulation/cluster/commands/import-objects.ts';
import { validationProblems } from '../../../../simulation/cluster/queries/manifest-answers.ts';
import { prune } from '../../../../simulation/kinds/apiextensions/structural/prune.ts';
import { kinds } from '../../../../simulation/kinds/registry.ts';
import { strictDecode } from '../../../../simulation/kinds/schema/decode.ts';
import { kindSchema } from '../../../../simulation/kinds/schema/structure.ts';
import type { Release } from '../../../../simulation/versions/index.ts';
import { stepsOf } from '../../../../yaml/index.ts';
import { isBuiltInGroup, isGenerated, WEBHOOK_KINDS } from '../admit.ts';
import type { FieldPath, Rejection } from '../types.ts';
import { fieldErrors } from './field-errors.ts';

const MAX_PER_OBJECT = 10;

/** The API server fills these fields of a Service in before it validates them. */
const ALLOCATED = /^spec\.(healthCheckNodePort|ipFamil|clusterIPs:)/;

/** Fields of the Gateway API that a real cluster's definitions may have, and the simulated ones lack. */
const NEWER_GATEWAY_FIELD =
  /(^spec\.(infrastructure|allowedListeners|tls)|rules\[\d+\]\.(name|retry|sessionPersistence)|\.(cors|externalAuth|percent|fraction))$/;

const noMatch = ({ kind, apiVersion }: KubeObject): string =>
  `no matches for kind "${kind}" in version "${apiVersion}"`;

/** Rejects a removed or misspelled type. Any other unknown type may be a custom resource of the real cluster. */
function typeErrors(object: KubeObject): Rejection[] {
  const { group } = parseApiVersion(object.apiVersion);
  const spelled = nearest(
    object.kind,
    kinds.map(({ kind }) => kind),
  );
  const meant = kinds.find(({ kind }) => kind === (spelled ?? object.kind));
  const isBuiltIn =
    meant && (kinds.some((one) => one.group === group) || group.endsWith('.k8s.io') || nearest(group, [meant.group]));
  if (!isBuiltInGroup(group) && !isBuiltIn) return [];
  const message = noMatch(object);
  if (!meant || spelled)
    return [{ message, field: ['kind'], hint: spelled ? { code: 'spelling', detail: spelled } : { code: 'kind' } }];
  const code = meant.group === 'apps' && !object.spec?.selector ? 'versionAndSelector' : 'version';
  return [{ message, field: ['apiVersion'], hint: { code, detail: apiVersionOf(meant) } }];
}

function customErrors(object: KubeObject, definition: KubeObject): Rejection[] {
  const { group, version } = parseApiVersion(object.apiVersion);
  const schema = listOf<KubeObject>(definition.spec.versions).find(({ name }) => name === version)?.schema
    ?.openAPIV3Schema;
  const isNewer = (path: string): boolean => group === 'gateway.networking.k8s.io' && NEWER_GATEWAY_FIELD.test(path);
  return (schema ? prune(object, schema).unknown : [])
    .filter((path) => !isNewer(path))
    .map((path) => ({
      message: `unknown field "${path}"`,
      field: stepsOf(path),
      hint: { code: 'unknown' },
    }));
}

/**
 * Why `kubectl apply` wouldn't create an object, as far as that's known without a cluster. `definitions` are the valid
 * CustomResourceDefinitions. A message can quote the object, so replace its Secret values first.
 */
export function rejectionsOf(object: KubeObject, definitions: readonly KubeObject[], release: Release): Rejection[] {
  const { group, version } = parseApiVersion(object.apiVersion);
  const definition = definitions.find(({ spec }) => spec?.group === group && spec.names?.kind === object.kind);
  if (definition) return customErrors(object, definition).slice(0, MAX_PER_OBJECT);
  const [kind, schema] = [builtInKind(object), kindSchema(object.apiVersion, object.kind, release)];
  if (!schema) return isGenerated(object) ? [] : typeErrors(object);
  const errors = fieldErrors(schema, object, version, MAX_PER_OBJECT);
  const isValidatedHere =
    kind?.version === version && ![...WEBHOOK_KINDS, 'CustomResourceDefinition'].includes(object.kind);
  if (errors.length > 0 || !isValidatedHere) return errors;
  return validationProblems(kind, strictDecode(schema, object, version).object, release)
    .filter(({ message }) => !ALLOCATED.test(message))
    .slice(0, MAX_PER_OBJECT)
    .map(({ message, field = '' }) => ({
      // The rest of the message would be about the placeholder.
      message: message.replace(/(<secret contents redacted>").*/, '$1: not a JSON object'),
      field: stepsOf(field.replace(/clusterIPs.*/, 'clusterIP')),
    }));
}

/** The first field that one of the API server's refusals names. */
export const fieldIn = (message: string): FieldPath =>
  message.startsWith('namespaces "')
    ? ['metadata', 'namespace']
    : stepsOf(/ is invalid: \[?(\S+):/.exec(message)?.[1] ?? '');
