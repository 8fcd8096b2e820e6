import type { Container, Pod, PodSpec, ResourceRequirements } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { type FieldError, forbidden, invalid, type Path, path } from '../../../apimachinery/field.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import type { Release } from '../../../versions/index.ts';
import { changeField, mapSame, withField } from '../../fill.ts';
import type { PartStrategy } from '../../kind.ts';
import { withGeneration } from '../../strategies.ts';
import { compareQuantities } from '../resources.ts';
import type { NewerPodSpec } from './newer-fields.ts';
import { podLevelResources } from './pod-level-resources.ts';
import { podQosClass } from './qos.ts';
import { validateMetadataAndSpecOfPod } from './validation.ts';
import { restartsOnResize } from './resize-status.ts';

const at = path('spec');
const lists = ['containers', 'initContainers'] as const;
const NO_SPEC: PodSpec = { containers: [] };

/**
 * The `resize` subresource. It changes the CPU and memory of a pod and its containers, and ignores the rest of the
 * request. Source: kubernetes v1.34 pkg/registry/core/pod/strategy.go, podResizeStrategy; pkg/apis/core/validation,
 * ValidatePodResize.
 */
export const resize: PartStrategy<Typed<Pod>> = {
  prepareForUpdate(pod, old, { release }) {
    const spec = resizedSpec(pod.spec ?? NO_SPEC, old.spec!, release);
    return deepEqual(spec, old.spec) ? old : withGeneration({ ...old, spec }, (old.metadata.generation ?? 1) + 1);
  },
  validateUpdate(pod, old, release) {
    const refusal = refusalOf(old, release);
    if (refusal !== undefined) return [forbidden(path(''), refusal)];
    const errors = [...validateMetadataAndSpecOfPod(pod, release)];
    const qosClass = old.status?.qosClass;
    if (podQosClass(pod.spec!) !== qosClass)
      errors.push(invalid(at, qosClass, 'Pod QOS Class may not change as a result of resizing'));
    // A kubelet that can resize pods reports the resources of every running container.
    if (old.status?.containerStatuses?.some(({ state, resources }) => state?.running && !resources))
      errors.push(forbidden(at, 'Pod running on node without support for resize'));
    const order = lists.flatMap((list) => validateOrder(pod.spec![list] ?? [], old.spec![list] ?? [], at.child(list)));
    return [...errors, ...(order.length > 0 ? order : validateChanges(pod.spec!, old.spec!, release))];
  },
};

function resizedSpec(spec: NewerPodSpec, before: NewerPodSpec, release: Release | undefined): PodSpec {
  let result = release?.has('InPlacePodLevelResourcesVerticalScaling')
    ? withField(before, 'resources', spec.resources)
    : before;
  for (const list of lists) {
    const asked = spec[list] ?? [];
    // Validation rejects a list of another length.
    if (asked.length !== (before[list]?.length ?? 0)) result = { ...result, [list]: asked };
    else result = changeField(result, list, (old) => mapSame(old, (container, i) => resized(container, asked[i])));
  }
  return result;
}

const resized = (old: Container, { name, resources, resizePolicy }: Container): Container =>
  withField(withField(withField(old, 'name', name), 'resources', resources), 'resizePolicy', resizePolicy);

function refusalOf({ metadata, spec }: Typed<Pod>, release: Release | undefined): string | undefined {
  if (podLevelResources(spec!) && !release?.has('InPlacePodLevelResourcesVerticalScaling'))
    return 'pods with pod-level resources cannot be resized';
  if (metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return 'static pods cannot be resized';
  return spec!.os?.name === 'windows' ? 'windows pods cannot be resized' : undefined;
}

function validateOrder(now: readonly Container[], before: readonly Container[], place: Path): FieldError[] {
  if (now.length !== before.length) return [forbidden(place, 'containers may not be added or removed on resize')];
  return now.flatMap(({ name }, i) =>
    name === before[i].name
      ? []
      : [forbidden(place.index(i).child('name'), 'containers may not be renamed or reordered on resize')],
  );
}

const ONLY_CPU_AND_MEMORY = 'only cpu and memory resources are mutable';

function validateChanges(spec: NewerPodSpec, before: NewerPodSpec, release: Release | undefined): FieldError[] {
  const errors = validateRemovals(spec.resources, before.resources, at.child('resources'));
  if (!deepEqual(fixedPart(spec.resources), fixedPart(before.resources)))
    errors.push(forbidden(at, ONLY_CPU_AND_MEMORY));
  for (const list of lists)
    for (const [i, now] of (spec[list] ?? []).entries()) {
      const [old, place] = [before[list]![i], at.child(list).index(i).child('resources')];
      if (deepEqual(now, old)) continue;
      const isTask = list === 'initContainers' && now.restartPolicy !== 'Always';
      if (isTask && !release?.has('InPlacePodVerticalScalingInitContainers'))
        errors.push(forbidden(at, 'resources for non-sidecar init containers are immutable'));
      else errors.push(...validateContainerChange(now, old, place, release));
    }
  return errors;
}

function validateContainerChange(now: Container, old: Container, place: Path, release: Release | undefined) {
  const errors = validateRemovals(now.resources, old.resources, place);
  if (!release?.has('ResizeMemoryLimitDecrease')) errors.push(...validateMemoryLimit(now, old, place));
  if (!deepEqual(fixedPart(now.resources), fixedPart(old.resources)) || !deepEqual(now.resizePolicy, old.resizePolicy))
    errors.push(forbidden(at, ONLY_CPU_AND_MEMORY));
  return errors;
}

function validateRemovals(now: ResourceRequirements | undefined, old: ResourceRequirements | undefined, place: Path) {
  return (['requests', 'limits'] as const)
    .filter((field) => Object.keys(old?.[field] ?? {}).some((name) => now?.[field]?.[name] === undefined))
    .map((field) => forbidden(place.child(field), `resource ${field} cannot be removed`));
}

/** Source: kubernetes v1.33 pkg/apis/core/validation, validateContainerResize. */
function validateMemoryLimit(now: Container, old: Container, place: Path): FieldError[] {
  const [limit, before] = [now.resources?.limits?.memory, old.resources?.limits?.memory];
  if (limit === undefined || (before !== undefined && compareQuantities(limit, before) >= 0)) return [];
  if (restartsOnResize(now, 'memory')) return [];
  const change = before === undefined ? 'added' : 'decreased';
  const detail = `memory limits cannot be ${change} unless resizePolicy is RestartContainer`;
  return [forbidden(place.child('limits').key('memory'), detail)];
}

/** Returns everything except the amounts of CPU and memory. */
function fixedPart(resources: ResourceRequirements | undefined): unknown[] {
  const others = ({ cpu: _cpu, memory: _memory, ...rest }: Readonly<Record<string, string>>): object => rest;
  return [others(resources?.requests ?? {}), others(resources?.limits ?? {}), resources?.claims ?? []];
}
