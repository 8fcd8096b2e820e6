import { type SimulationCommand, workers } from '../../src/protocol/index.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { RandomStream } from '../../src/simulation/engine/index.ts';

const SECOND = 1_000_000;
const NODES = ['node-1', 'node-2', 'node-3', 'node-4'] as const;
export const MIN_AVAILABLE = 4;
export const COMPLETIONS = 8;
const WORK_US = 600 * SECOND;
export const SETTLE_US = 1_500 * SECOND;

const workloads = (parallel: boolean): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  replicas: 3
  serviceName: db
  podManagementPolicy: ${parallel ? 'Parallel' : 'OrderedReady'}
  selector: { matchLabels: { app: db } }
  template: { metadata: { labels: { app: db } }, spec: { containers: [{ name: redis, image: 'redis:7' }] } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 6
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: nginx, image: 'nginx:1.27' }] } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web }
spec: { minAvailable: ${MIN_AVAILABLE}, selector: { matchLabels: { app: web } } }
---
apiVersion: batch/v1
kind: Job
metadata: { name: sums }
spec:
  completions: ${COMPLETIONS}
  parallelism: 3
  completionMode: Indexed
  backoffLimitPerIndex: 50
  template: { spec: { restartPolicy: Never, containers: [{ name: c, image: busybox, command: [sh, -c, 'sleep 40'] }] } }
`;

/**
 * A cluster of four workers with random spec changes, drains, power failures, pod deletions and controller crashes. The
 * same seed gives the same run.
 */
export class ChangingCluster {
  readonly cluster: Cluster;
  readonly done: string[] = [];
  readonly parallel: boolean;
  ordinals = 3;
  private readonly random: RandomStream;
  private off = '';
  private drained = '';

  constructor(seed: string) {
    this.random = new RandomStream(`changing/${seed}`);
    this.parallel = this.random.int(2) === 0;
    this.cluster = Cluster.create({ seed, topology: workers({ count: 4 }), freeze: true });
  }

  /**
   * Starts the cluster, applies the workloads, makes changes for ten minutes, and then repairs everything. Calls
   * `watch` every second.
   */
  run(watch: () => void): void {
    const { cluster } = this;
    cluster.runUntil(30 * SECOND);
    this.act({ type: 'apply', manifest: workloads(this.parallel) });
    for (let nextUs = 0; cluster.nowUs < 30 * SECOND + WORK_US;) {
      cluster.runUntil(cluster.nowUs + SECOND);
      watch();
      if (cluster.nowUs < nextUs) continue;
      this.change();
      nextUs = cluster.nowUs + this.random.between(3, 45) * SECOND;
    }
    if (this.off !== '') this.power();
    if (this.drained !== '') this.drain();
    // Requests failed while the API server was down, so request the final state again.
    this.cluster.runUntil(this.cluster.nowUs + 60 * SECOND);
    for (const node of NODES) this.act({ type: 'kubectl', line: `uncordon ${node}` });
    this.act({ type: 'kubectl', line: `scale statefulset db --replicas=${this.ordinals}` });
    for (const { metadata } of cluster.objects('pods').filter(isStranded))
      this.act({ type: 'kubectl', line: `delete pod ${metadata.name} --wait=false` });
  }

  private act(command: SimulationCommand): void {
    this.done.push(`${(this.cluster.nowUs / SECOND).toFixed(0)} ${JSON.stringify(command).slice(0, 120)}`);
    this.cluster.execute(command);
  }

  private change(): void {
    const actions = [
      () => this.scale(),
      () => this.drain(),
      () => this.drain(),
      () => this.power(),
      () => this.deletePod(),
      () =>
        this.act({
          type: 'kubectl',
          line: `set image statefulset/db redis=redis:${this.random.pick(['6', '7', '7.2'])}`,
        }),
      () =>
        this.act({
          type: 'kubectl',
          line: `set image deployment/web nginx=nginx:${this.random.pick(['1.26', '1.27'])}`,
        }),
      () =>
        this.act({
          type: 'fault',
          fault: 'crash',
          target: this.random.pick(['kube-controller-manager', 'kube-scheduler', 'kube-apiserver']),
        }),
    ];
    this.random.pick(actions)();
  }

  private scale(): void {
    this.ordinals = this.random.between(1, 5);
    this.act({ type: 'kubectl', line: `scale statefulset db --replicas=${this.ordinals}` });
  }

  /** Drains a node, or uncordons the one that the previous call drained. */
  private drain(): void {
    if (this.drained !== '') this.act({ type: 'kubectl', line: `uncordon ${this.drained}` });
    const node = this.drained === '' ? this.random.pick(NODES) : '';
    this.drained = node;
    if (node !== '')
      this.act({
        type: 'kubectl',
        line: `drain ${node} --ignore-daemonsets --delete-emptydir-data --force --timeout=90s`,
      });
  }

  private power(): void {
    const node = this.off === '' ? this.random.pick(NODES) : this.off;
    this.act({ type: 'fault', fault: this.off === '' ? 'power-off' : 'power-on', target: node });
    this.off = this.off === '' ? node : '';
  }

  private deletePod(): void {
    const pods = this.cluster.objects('pods').filter(({ metadata }) => metadata.namespace === 'default');
    if (pods.length > 0)
      this.act({ type: 'kubectl', line: `delete pod ${this.random.pick(pods).metadata.name} --wait=false` });
  }
}

/**
 * Whether the node lost power after a container was created but before it started. With `restartPolicy: Never`, such a
 * pod stays Pending until it's deleted. Source: kubernetes v1.32 pkg/kubelet/kuberuntime/kuberuntime_manager.go,
 * computePodActions.
 */
const isStranded = ({ spec, status }: KubeObject): boolean =>
  spec?.restartPolicy === 'Never' &&
  (status?.containerStatuses ?? []).some(
    ({ containerID, state }: { containerID?: string; state?: { waiting?: object } }) =>
      containerID !== undefined && state?.waiting !== undefined,
  );
