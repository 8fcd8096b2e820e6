import { metricsText, type Metric } from '../../apimachinery/metrics-text.ts';
import { formatTime } from '../../apimachinery/time.ts';
import type { ResourceMetrics, ResourcePoint } from '../../contracts/kubelet.ts';
import type { HttpAnswer } from '../../contracts/programs.ts';
import type { KubeletContext } from './context.ts';
import { defaultEvictionHard } from './eviction/thresholds.ts';
import type { PodWorkers } from './pod-workers.ts';

/** What the kubelet serves on port 10250 besides logs and streams. */
interface KubeletPages {
  readonly context: KubeletContext;
  readonly workers: PodWorkers;
  readonly used: () => ResourceMetrics;
}

const page = (body: string): HttpAnswer => ({ status: 200, body });
const json = (body: object): HttpAnswer => page(`${JSON.stringify(body, undefined, 1)}\n`);

/**
 * Handles a GET. Source: kubernetes v1.32 pkg/kubelet/server/server.go, InstallDefaultHandlers and
 * InstallAuthRequiredHandlers.
 */
export function kubeletPage(pages: KubeletPages, path: string): HttpAnswer {
  switch (path.split('?', 1)[0].replace(/\/$/, '')) {
    case '/healthz':
      return page('ok');
    case '/pods':
      return json({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items: podsOf(pages).map(({ pod }) => pod) });
    case '/configz':
      return json({ kubeletconfig: configuration(pages.context) });
    case '/stats/summary':
      return json(summary(pages));
    case '/metrics':
      return page(metricsText(ownMetrics(pages)));
    case '/metrics/resource':
      return page(metricsText(resourceMetricsOf(pages.used())));
    default:
      return { status: 404, body: '404 page not found\n' };
  }
}

const podsOf = ({ workers }: KubeletPages) => [...workers.workers.values()].filter(({ removed }) => !removed);

/** Returns the simulated subset of KubeletConfiguration. Source: staging kubelet config/v1beta1/types.go. */
function configuration({ config }: KubeletContext): object {
  const seconds = (us: number): string => `${us / 1_000_000}s`;
  return {
    nodeStatusUpdateFrequency: seconds(config.nodeStatusUpdateFrequencyUs),
    nodeStatusReportFrequency: seconds(config.nodeStatusReportFrequencyUs),
    nodeLeaseDurationSeconds: config.nodeLeaseDurationSeconds,
    evictionHard: config.evictionHard ?? defaultEvictionHard,
    evictionPressureTransitionPeriod: seconds(config.evictionPressureTransitionPeriodUs),
    serializeImagePulls: config.serializeImagePulls,
    eventRecordQPS: config.eventRecordQPS,
    eventBurst: config.eventBurst,
    kubeAPIQPS: config.kubeAPIQPS,
    kubeAPIBurst: config.kubeAPIBurst,
    shutdownGracePeriod: `${config.shutdownGracePeriodSeconds}s`,
    shutdownGracePeriodCriticalPods: `${config.shutdownGracePeriodCriticalPodsSeconds}s`,
  };
}

/** Source: staging kubelet pkg/apis/stats/v1alpha1/types.go, Summary. */
function summary({ context, used }: KubeletPages): object {
  const { atUs, node, containers } = used();
  const time = formatTime(atUs);
  const stats = ({ startedAtUs, cpuUsageUs, memoryBytes }: ResourcePoint): object => ({
    startTime: formatTime(startedAtUs),
    cpu: { time, usageCoreNanoSeconds: cpuUsageUs * 1_000 },
    memory: { time, workingSetBytes: memoryBytes },
  });
  const pods = new Map<string, { readonly podRef: object; readonly containers: object[] }>();
  for (const { namespace, pod, container, ...point } of containers) {
    const key = `${namespace}/${pod}`;
    const entry = pods.get(key) ?? { podRef: { name: pod, namespace }, containers: [] };
    pods.set(key, entry);
    entry.containers.push({ name: container, ...stats(point) });
  }
  return { node: { nodeName: context.options.nodeName, ...stats(node) }, pods: [...pods.values()] };
}

/** Source: pkg/kubelet/metrics/metrics.go. */
function ownMetrics(pages: KubeletPages): Metric[] {
  const running = pages.used().containers;
  const pods = new Set(running.map(({ namespace, pod }) => `${namespace}/${pod}`)).size;
  const gauge = (name: string, help: string, value: number, labels = {}): Metric => ({
    name,
    help,
    type: 'gauge',
    samples: [[labels, value]],
  });
  return [
    gauge('kubelet_node_name', "The node's name. The count is always 1.", 1, {
      node: pages.context.options.nodeName,
    }),
    gauge('kubelet_running_pods', 'Number of pods that have a running pod sandbox', pods),
    gauge('kubelet_running_containers', 'Number of containers currently running', running.length, {
      container_state: 'running',
    }),
  ];
}

/** Source: pkg/kubelet/metrics/collectors/resource_metrics.go. */
function resourceMetricsOf({ node, containers }: ResourceMetrics): Metric[] {
  const ofContainers = (value: (point: ResourcePoint) => number): Metric['samples'] =>
    containers.map((one) => [{ container: one.container, namespace: one.namespace, pod: one.pod }, value(one)]);
  const cpu = ({ cpuUsageUs }: ResourcePoint): number => cpuUsageUs / 1_000_000;
  const memory = ({ memoryBytes }: ResourcePoint): number => memoryBytes;
  return [
    {
      name: 'container_cpu_usage_seconds_total',
      help: 'Cumulative cpu time consumed by the container in core-seconds',
      type: 'counter',
      samples: ofContainers(cpu),
    },
    {
      name: 'container_memory_working_set_bytes',
      help: 'Current working set of the container in bytes',
      type: 'gauge',
      samples: ofContainers(memory),
    },
    {
      name: 'node_cpu_usage_seconds_total',
      help: 'Cumulative cpu time consumed by the node in core-seconds',
      type: 'counter',
      samples: [[{}, cpu(node)]],
    },
    {
      name: 'node_memory_working_set_bytes',
      help: 'Current working set of the node in bytes',
      type: 'gauge',
      samples: [[{}, memory(node)]],
    },
  ];
}
