import type { PodSpec, PodTemplateSpec } from 'kubernetes-types/core/v1.d.ts';
import { compareStrings } from '../../../../apimachinery/equality.ts';
import { quote } from '../../../../apimachinery/go-format.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { forbidden, invalid, type Status } from '../../../../apimachinery/status.ts';
import { type AdmissionPlugin, type AdmissionRequest, type AdmissionWorld, nameForRefusal, warn } from '../plugin.ts';
import { detailsText, reasonsText, type Subject, violationsOf } from './checks.ts';
import { compareLevels, type LevelVersion, levelText, type Policy, policyOf, sameLevel } from './policy.ts';

const MAX_PODS = 3_000;

/** Extracts the pod template from each kind of workload. */
const templates = new Map<string, (object: KubeObject) => PodTemplateSpec | undefined>([
  ['/podtemplates', (object) => object.template as PodTemplateSpec | undefined],
  ['batch/cronjobs', (object) => object.spec?.jobTemplate?.spec?.template as PodTemplateSpec | undefined],
  ...[
    '/replicationcontrollers',
    'apps/replicasets',
    'apps/deployments',
    'apps/statefulsets',
    'apps/daemonsets',
    'batch/jobs',
  ].map((id) => [id, (object: KubeObject) => object.spec?.template as PodTemplateSpec | undefined] as const),
]);

/**
 * Enforces the namespace's Pod Security level on pods. For workloads, it warns about violations in the pod template.
 * Source: kubernetes v1.32 staging/src/k8s.io/pod-security-admission/admission/admission.go. Differs: audit annotations
 * aren't recorded.
 */
export function podSecurity(world: AdmissionWorld): AdmissionPlugin {
  const policyFor = (namespace: string): Policy =>
    policyOf(world.lookup('', 'namespaces', '', namespace)?.metadata.labels);
  return {
    name: 'PodSecurity',
    validate: (request) => {
      const { operation, group, resource, subresource, object } = request;
      if (object === undefined || (operation !== 'CREATE' && operation !== 'UPDATE')) return undefined;
      if (group === '' && resource === 'namespaces')
        return subresource === '' ? validateNamespace(world, request) : undefined;
      if (group === '' && resource === 'pods')
        return subresource === '' || subresource === 'ephemeralcontainers'
          ? validatePod(request, policyFor(request.namespace))
          : undefined;
      const template = subresource === '' ? templates.get(`${group}/${resource}`)?.(object) : undefined;
      if (template?.spec !== undefined)
        warnOf(request, policyFor(request.namespace).warn, {
          spec: template.spec,
          annotations: template.metadata?.annotations ?? {},
        });
      return undefined;
    },
  };
}

function validatePod(request: AdmissionRequest, { enforce, warn: warning }: Policy): Status | undefined {
  if (enforce.level === 'privileged' && warning.level === 'privileged') return undefined;
  if (request.operation === 'UPDATE' && !isSignificant(request.object!, request.old!)) return undefined;
  const subject = subjectOf(request.object!);
  const violations = violationsOf(enforce, subject);
  if (violations.length > 0)
    return forbidden(
      '',
      'pods',
      nameForRefusal(request),
      `violates PodSecurity ${quote(levelText(enforce))}: ${detailsText(violations)}`,
    );
  warnOf(request, warning, subject);
  return undefined;
}

const subjectOf = (pod: KubeObject): Subject => ({
  spec: pod.spec as PodSpec,
  annotations: pod.metadata.annotations ?? {},
});

function warnOf(request: AdmissionRequest, level: LevelVersion, subject: Subject): void {
  const violations = violationsOf(level, subject);
  if (violations.length > 0)
    warn(request, `would violate PodSecurity ${quote(levelText(level))}: ${detailsText(violations)}`);
}

/** Only a new image or a new container can change the verdict. Source: the same file, isSignificantPodUpdate. */
function isSignificant(pod: KubeObject, old: KubeObject): boolean {
  const images = (object: KubeObject): string[] =>
    [
      ...(object.spec.initContainers ?? []),
      ...(object.spec.containers ?? []),
      ...(object.spec.ephemeralContainers ?? []),
    ].map(({ name, image }: { name: string; image: string }) => `${name}=${image}`);
  const before = new Set(images(old));
  return images(pod).some((image) => !before.has(image));
}

function validateNamespace(world: AdmissionWorld, request: AdmissionRequest): Status | undefined {
  const { object, old, operation } = request;
  if (operation === 'UPDATE' && object!.metadata.labels === old!.metadata.labels) return undefined;
  const next = policyOf(object!.metadata.labels);
  const before = operation === 'UPDATE' ? policyOf(old!.metadata.labels) : undefined;
  const known = before !== undefined && before.errors.length > 0 && errorsText(before) === errorsText(next);
  if (next.errors.length > 0 && !known) return invalid('', 'Namespace', nameForRefusal(request), next.errors);
  if (before === undefined || sameLevel(next.enforce, before.enforce) || next.enforce.level === 'privileged')
    return undefined;
  if (next.enforce.minor === before.enforce.minor && compareLevels(next.enforce.level, before.enforce.level) < 0)
    return undefined;
  for (const text of complaintsAboutPods(world.list('', 'pods', request.name), request.name, next.enforce))
    warn(request, text);
  return undefined;
}

const errorsText = ({ errors }: Policy): string => errors.map(({ field, body }) => `${field}: ${body}`).join();

/**
 * Lists the existing pods in a namespace that would violate a new level. Source: the same file,
 * EvaluatePodsInNamespace.
 */
function complaintsAboutPods(pods: readonly KubeObject[], namespace: string, enforce: LevelVersion): string[] {
  const byReason = new Map<string, string[]>();
  for (const pod of pods.slice(0, MAX_PODS)) {
    const violations = violationsOf(enforce, subjectOf(pod));
    if (violations.length > 0)
      byReason.set(reasonsText(violations), [...(byReason.get(reasonsText(violations)) ?? []), pod.metadata.name!]);
  }
  const lines = [...byReason]
    .map(([reason, names]) => `${crowd(names.sort(compareStrings))}: ${reason}`)
    .sort(compareStrings);
  return [
    ...(pods.length > MAX_PODS
      ? [`new PodSecurity enforce level only checked against the first ${MAX_PODS} of ${pods.length} existing pods`]
      : []),
    ...(lines.length > 0
      ? [
          `existing pods in namespace ${quote(namespace)} violate the new PodSecurity enforce level ${quote(levelText(enforce))}`,
        ]
      : []),
    ...lines,
  ];
}

/** `web-1 (and 2 other pods)` */
function crowd([first, ...others]: readonly string[]): string {
  if (others.length === 0) return first;
  return `${first} (and ${others.length} other ${others.length === 1 ? 'pod' : 'pods'})`;
}
