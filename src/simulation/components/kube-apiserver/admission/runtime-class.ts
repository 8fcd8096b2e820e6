import type { PodSpec, Toleration } from 'kubernetes-types/core/v1.d.ts';
import type { RuntimeClass } from 'kubernetes-types/node/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import {
  type AdmissionPlugin,
  type AdmissionRequest,
  type AdmissionWorld,
  forbidden,
  nameForRefusal,
  writesPods,
} from './plugin.ts';

const MISMATCH = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";
const ALONE = 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead';

/**
 * Applies the overhead and scheduling constraints of a pod's RuntimeClass. Source: kubernetes v1.32
 * plugin/pkg/admission/runtimeclass/admission.go.
 */
export function runtimeClass(world: AdmissionWorld): AdmissionPlugin {
  const concerns = (request: AdmissionRequest): boolean =>
    request.operation === 'CREATE' && writesPods(request) && request.object?.spec !== undefined;
  const classFor = (request: AdmissionRequest): RuntimeClass | Status | undefined => {
    const name = specOf(request).runtimeClassName;
    if (name == null) return undefined;
    const found = world.lookup('node.k8s.io', 'runtimeclasses', '', name);
    return found === undefined
      ? refuse(request, `pod rejected: RuntimeClass "${name}" not found`)
      : (found as unknown as RuntimeClass);
  };
  return {
    name: 'RuntimeClass',
    admit: (request) => {
      if (!concerns(request)) return request.object;
      const found = classFor(request);
      if (found === undefined || isStatusFailure(found)) return found ?? request.object;
      const spec = withClass(specOf(request), found);
      return typeof spec === 'string'
        ? refuse(request, spec)
        : spec === request.object!.spec
          ? request.object
          : ({ ...request.object, spec } as KubeObject);
    },
    validate: (request) => {
      if (!concerns(request)) return undefined;
      const { overhead, runtimeClassName } = specOf(request);
      if (runtimeClassName == null && overhead === undefined) return undefined;
      const found = classFor(request);
      if (isStatusFailure(found)) return found;
      const fixed = found?.overhead?.podFixed;
      if (found?.overhead != null)
        return deepEqual(fixed ?? {}, overhead ?? {}) ? undefined : refuse(request, MISMATCH);
      return overhead !== undefined && Object.keys(overhead).length > 0 ? refuse(request, ALONE) : undefined;
    },
  };
}

const specOf = ({ object }: AdmissionRequest): PodSpec => object!.spec as PodSpec;
const refuse = (request: AdmissionRequest, why: string): Status => forbidden('', 'pods', nameForRefusal(request), why);

/** Returns the spec with the class's overhead, node selector and tolerations, or an error if they conflict with it. */
function withClass(spec: PodSpec, { overhead, scheduling }: RuntimeClass): PodSpec | string {
  let next = spec;
  if (overhead?.podFixed !== undefined) {
    if (Object.keys(spec.overhead ?? {}).length > 0 && !deepEqual(spec.overhead, overhead.podFixed)) return MISMATCH;
    next = { ...next, overhead: overhead.podFixed };
  }
  if (scheduling === undefined) return next;
  for (const [key, wanted] of Object.entries(scheduling.nodeSelector ?? {})) {
    const own = spec.nodeSelector?.[key];
    if (own !== undefined && own !== wanted)
      return `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${wanted}; pod.spec.nodeSelector[${key}] = ${own}`;
  }
  const more = (scheduling.tolerations ?? []).filter(
    (one) => !(spec.tolerations ?? []).some((own) => isSuperset(own, one)),
  );
  if (scheduling.nodeSelector !== undefined)
    next = { ...next, nodeSelector: { ...spec.nodeSelector, ...scheduling.nodeSelector } };
  return more.length === 0 ? next : { ...next, tolerations: [...(spec.tolerations ?? []), ...more] };
}

/** Whether `wide` tolerates all that `narrow` does. Source: kubernetes v1.32 pkg/util/tolerations, isSuperset. */
function isSuperset(wide: Toleration, narrow: Toleration): boolean {
  if (deepEqual(wide, narrow)) return true;
  const anyKey = (wide.key ?? '') === '' && wide.operator === 'Exists';
  if ((wide.key ?? '') !== (narrow.key ?? '') && !anyKey) return false;
  if ((wide.effect ?? '') !== (narrow.effect ?? '') && (wide.effect ?? '') !== '') return false;
  if (
    wide.effect === 'NoExecute' &&
    wide.tolerationSeconds !== undefined &&
    (narrow.tolerationSeconds === undefined || wide.tolerationSeconds < narrow.tolerationSeconds)
  )
    return false;
  return wide.operator === 'Exists' || (narrow.operator !== 'Exists' && (wide.value ?? '') === (narrow.value ?? ''));
}
