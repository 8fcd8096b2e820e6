import type { Pod, PodStatus } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { declareKind } from '../../declare.ts';
import { withField } from '../../fill.ts';
import type { GracefulDeletion } from '../../kind.ts';
import { keepAllButStatus } from '../../strategies.ts';
import { defaultPod } from './defaults.ts';
import { withCountedChange } from './generation.ts';
import { withMatchedLabels } from './match-label-keys.ts';
import { isTerminal } from './phase.ts';
import { podPrinter } from './printer.ts';
import { podQosClass } from './qos.ts';
import { validatePodStatus } from './validate-status.ts';
import { validatePod } from './validation.ts';
import { podNameWarnings, podWarnings } from './warnings.ts';
import { deferred, rareValidationModule } from '../../lazy.ts';

/** Source: kubernetes v1.32 pkg/registry/core/pod/strategy.go. */
export const podKind = declareKind<Typed<Pod>>({
  group: '',
  version: 'v1',
  kind: 'Pod',
  resource: 'pods',
  shortNames: ['po'],
  categories: ['all'],
  namespaced: true,
  subresources: [
    'attach',
    'binding',
    'ephemeralcontainers',
    'eviction',
    'exec',
    'log',
    'portforward',
    'proxy',
    'resize',
    'status',
  ],
  subresourceFeatures: { resize: 'InPlacePodVerticalScaling' },
  etcdPrefix: 'pods',
  default: defaultPod,
  strategy: {
    prepareForCreate: (pod, { release }) => ({
      ...pod,
      ...(release?.has('PodGeneration') && { metadata: { ...pod.metadata, generation: 1 } }),
      ...(pod.spec?.affinity == null ? {} : { spec: withMatchedLabels(pod.spec, pod.metadata.labels) }),
      status: initialStatus(pod),
    }),
    validate: validatePod,
    warningsOnCreate: (pod) => [...podNameWarnings(pod.metadata.name ?? ''), ...podWarnings(pod)],
    prepareForUpdate: (pod, old, { release }) => withCountedChange(withField(pod, 'status', old.status), old, release),
    validateUpdate: deferred('validatePodUpdate'),
    prepareForStatusUpdate,
    validateStatusUpdate: validatePodStatus,
    checkGracefulDelete,
    parts: {
      ephemeralcontainers: () => rareValidationModule.get().ephemeralContainers,
      resize: () => rareValidationModule.get().resize,
    },
    selectableFields: podFields,
  },
  printer: podPrinter,
});

const gated: PodStatus['conditions'] = [
  {
    type: 'PodScheduled',
    status: 'False',
    reason: 'SchedulingGated',
    message: 'Scheduling is blocked due to non-empty scheduling gates',
  } as NonNullable<PodStatus['conditions']>[number],
];

function initialStatus(pod: Pod): PodStatus {
  const status: PodStatus = { phase: 'Pending', qosClass: podQosClass(pod.spec ?? { containers: [] }) };
  return pod.spec?.schedulingGates?.length ? { ...status, conditions: gated } : status;
}

/** The QoS class is set at creation, and is kept even if a status update omits it. */
function prepareForStatusUpdate(pod: Typed<Pod>, old: Typed<Pod>): Typed<Pod> {
  const classified =
    pod.status?.qosClass || !old.status?.qosClass
      ? pod
      : { ...pod, status: { ...pod.status, qosClass: old.status.qosClass } };
  const kept = keepAllButStatus(classified, old);
  return withField(kept, 'metadata', withField(kept.metadata, 'deletionTimestamp', old.metadata.deletionTimestamp));
}

/**
 * Uses the client's grace period, or else the pod's own. A pod that is unscheduled or terminal is deleted immediately.
 * Source: kubernetes v1.32 pkg/registry/core/pod/strategy.go, CheckGracefulDelete.
 */
function checkGracefulDelete(pod: Typed<Pod>, requested: number | undefined): GracefulDeletion {
  const asked = requested ?? pod.spec?.terminationGracePeriodSeconds ?? 0;
  if (!pod.spec?.nodeName || isTerminal(pod)) return { gracePeriodSeconds: 0 };
  // A negative grace period becomes one second.
  return { gracePeriodSeconds: asked < 0 ? 1 : asked };
}

/** Source: kubernetes v1.32 pkg/registry/core/pod/strategy.go, ToSelectableFields. */
function podFields(pod: Typed<Pod>): Record<string, string> {
  const { spec, status } = pod;
  return {
    'spec.nodeName': spec?.nodeName ?? '',
    'spec.restartPolicy': spec?.restartPolicy ?? '',
    'spec.schedulerName': spec?.schedulerName ?? '',
    'spec.serviceAccountName': spec?.serviceAccountName ?? '',
    'spec.hostNetwork': String(spec?.hostNetwork === true),
    'status.phase': status?.phase ?? '',
    'status.podIP': status?.podIPs?.[0]?.ip ?? status?.podIP ?? '',
    // Allowed in field selectors, but always empty. Source: the same file, which never fills it in.
    'status.podIPs': '',
    'status.nominatedNodeName': status?.nominatedNodeName ?? '',
  };
}
