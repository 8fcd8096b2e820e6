import { podCeiling, podRequests } from '../../kinds/core/pod/requests.ts';
import { podQosClass } from '../../kinds/core/pod/qos.ts';
import type { KubeletDetails, PodWorkerInspection } from '../../../protocol/insides/kubelet.ts';
import type { Kubelet } from './kubelet.ts';
import type { StatusManager } from './status/manager.ts';

const MAX_LISTED = 128;

/** Returns the kubelet's view of its pods. */
export function kubeletDetails(kubelet: Kubelet, statuses: StatusManager): KubeletDetails[''] {
  const pods: PodWorkerInspection[] = [];
  for (const { pod, uid, state } of kubelet.workers.workers.values()) {
    if (pods.length >= MAX_LISTED) break;
    const spec = pod.spec!;
    const [requests, ceiling] = [podRequests(spec), podCeiling(spec)];
    pods.push({
      pod: `${pod.metadata.namespace}/${pod.metadata.name}`,
      uid,
      state,
      phase: statuses.get(uid)?.phase ?? pod.status?.phase ?? 'Pending',
      qosClass: podQosClass(spec),
      cgroup: `/kubepods/pod${uid}`,
      cpuRequest: requests.milliCpu,
      cpuLimit: ceiling.milliCpu ?? 0,
      memoryLimit: ceiling.memoryBytes ?? 0,
      probes: kubelet.prober.inspect(uid),
    });
  }
  return { pods };
}
