import type {
  Container,
  Pod,
  PodSpec,
  PodTemplateSpec,
  ResourceRequirements,
  Volume,
} from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../../../protocol/collections.ts';
import type { Release } from '../../../versions/index.ts';
import { changeField, fill, fillZero, mapSame, memoiseByRelease, withField } from '../../fill.ts';
import { canonicalResources } from '../resources.ts';
import { containerTotal } from './amounts.ts';
import { canonicalRequirements, defaultContainer } from './container-defaults.ts';
import { withoutDisabledFields } from './disabled-fields.ts';
import type { NewerPodSpec } from './newer-fields.ts';
import { isPodLevelResource } from './pod-level-resources.ts';
import { defaultVolume } from './volume-defaults.ts';

/**
 * Applies a Pod's defaults. Memoized per spec object, because replicas share their template's spec. Source: kubernetes
 * v1.32 pkg/apis/core/v1/zz_generated.defaults.go, SetObjectDefaults_Pod.
 */
export function defaultPod<T extends Pod>(pod: T, release?: Release): T {
  return changeField(pod, 'spec', (spec) => defaultSpecOfPod(spec, release));
}

const defaultSpecOfPod = memoiseByRelease((spec: PodSpec, release): PodSpec => {
  let result = fill(defaultPodSpec(spec, release), { enableServiceLinks: true });
  for (const list of ['initContainers', 'containers'] as const) {
    result = changeField(result, list, requestAllLimits);
    if (spec.hostNetwork === true)
      result = changeField(result, list, (containers) => mapSame(containers, exposeOnHost));
  }
  return changeField(result as NewerPodSpec, 'resources', (resources) => withPodRequests(resources, result));
});

/**
 * With pod-level limits, a missing pod-level request defaults to the containers' total, or else to the limit. Source:
 * kubernetes v1.34 pkg/apis/core/v1/defaults.go, defaultPodRequests.
 */
function withPodRequests(resources: ResourceRequirements, spec: PodSpec): ResourceRequirements {
  if (Object.keys(resources.limits ?? {}).length === 0) return resources;
  const defaults = Object.entries({ ...resources.limits, ...containerTotal(spec, 'requests') });
  const supported = Object.fromEntries(defaults.filter(([name]) => isPodLevelResource(name)));
  return withField(resources, 'requests', fill(resources.requests ?? {}, supported));
}

/**
 * Defaults of the spec of a Pod or of a pod template. A template's containers do not get requests from their limits.
 * Source: kubernetes v1.32 pkg/apis/core/v1/defaults.go, SetDefaults_PodSpec.
 */
const defaultPodSpec = memoiseByRelease((spec: PodSpec, release): PodSpec => {
  let result = fillZero(withoutDisabledFields(spec, release), {
    dnsPolicy: 'ClusterFirst',
    restartPolicy: 'Always',
    schedulerName: 'default-scheduler',
  });
  result = fill(result, { securityContext: {}, terminationGracePeriodSeconds: 30 });
  // serviceAccountName and its deprecated alias serviceAccount are both always set.
  const account = spec.serviceAccountName || spec.serviceAccount;
  if (account) result = fillZero(result, { serviceAccountName: account, serviceAccount: account });
  result = changeField(result, 'volumes', defaultVolumes);
  result = changeField(result, 'initContainers', defaultContainers);
  result = changeField(result, 'containers', defaultContainers);
  result = changeField(result, 'ephemeralContainers', (containers) => mapSame(containers, defaultEphemeral));
  result = changeField(result as NewerPodSpec, 'resources', canonicalRequirements);
  return changeField(result, 'overhead', canonicalResources);
});

// Binding gives a pod a new spec object that still shares these lists with its template.
const defaultVolumes = memoized((volumes: Volume[]) => mapSame(volumes, defaultVolume));
const defaultContainers = memoized((containers: Container[]) => mapSame(containers, defaultContainer));

function defaultEphemeral<T extends Container>(container: T): T {
  return defaultContainer(container) as T;
}

/** Defaults a pod template's spec, and adds the null creationTimestamp that every serialized ObjectMeta has. */
const defaultPodTemplate = memoiseByRelease((template: PodTemplateSpec, release): PodTemplateSpec => {
  const result = changeField(template, 'spec', (spec) => defaultPodSpec(spec, release));
  if (result.metadata?.creationTimestamp !== undefined) return result;
  return { ...result, metadata: { creationTimestamp: null as unknown as string, ...result.metadata } };
});

/** Defaults the `template` of a workload's spec. */
export const withDefaultTemplate = <T extends { template?: PodTemplateSpec }>(spec: T, release?: Release): T =>
  changeField(spec, 'template', (template) => defaultPodTemplate(template, release));

const requestAllLimits = memoized((containers: Container[]) => mapSame(containers, requestLimits));

/** Defaults each missing request to the resource's limit. */
function requestLimits(container: Container): Container {
  const { limits, requests } = container.resources ?? {};
  if (limits === undefined || limits === null) return container;
  const completed = fill(requests ?? {}, limits);
  if (completed === requests || Object.keys(completed).length === 0) return container;
  return { ...container, resources: { ...container.resources, requests: completed } };
}

function exposeOnHost(container: Container): Container {
  return changeField(container, 'ports', (ports) =>
    mapSame(ports, (port) => fillZero(port, { hostPort: port.containerPort })),
  );
}
