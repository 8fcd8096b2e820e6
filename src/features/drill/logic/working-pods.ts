import {
  type HeadlessCluster,
  isPodActive,
  isPodReady,
  objectKey,
  type PodObject,
  selectorFromLabelSelector,
} from '../../../session/index.ts';
import { budgetsOf } from './budgets.ts';
import { distinct, groupBy } from './collections.ts';
import type { Floor } from './types.ts';
import { isImportAddOn, workloadOf } from './workloads.ts';

/** A workload's working pods since the start of a failure. */
export interface WorkloadHistory {
  readonly before: number;
  /** The pods behind `before`. */
  readonly pods: readonly PodObject[];
  now: number;
  least: number;
  /** The first floor that the workload fell below. */
  floor?: Floor;
  isDegraded: boolean;
  /** The fewest pods that the API showed as Ready, and when it first did. */
  leastListed: number;
  leastListedUs?: number;
  /** The time without a working pod and the time below a floor, up to `countedUs`. */
  outageUs: number;
  degradedUs: number;
  countedUs: number;
}

/** A floor for the pods of one or more workloads together. */
interface Rule extends Floor {
  readonly workloads: readonly string[];
  readonly counts: (pod: PodObject) => boolean;
}

const isListed = (pod: PodObject): boolean => isPodActive(pod) && isPodReady(pod);

/** Jobs are meant to end, and a static pod is part of its node. */
const isJudged = (kind: string, { spec }: PodObject): boolean =>
  kind !== 'Job' && kind !== 'Node' && (kind !== 'Pod' || spec!.restartPolicy === 'Always');

/**
 * Counts the working pods of each workload that has one. A pod stops working when its node loses power, although
 * Kubernetes shows it as Ready until it marks the node NotReady.
 */
export class WorkloadCounter {
  /** By `namespace/Kind/name`. */
  readonly workloads = new Map<string, WorkloadHistory>();
  private readonly cluster: HeadlessCluster;
  /** The Ready pods by workload, then by key. */
  private readonly listed = new Map<string, Map<string, PodObject>>();
  private readonly owners = new Map<string, string>();
  private readonly rules = new Map<string, Rule[]>();

  constructor(cluster: HeadlessCluster) {
    this.cluster = cluster;
    const working = cluster.pods().filter((pod) => isListed(pod) && !cluster.isDown(pod.spec!.nodeName));
    const judged = working.filter(
      (pod) => isJudged(workloadOf(cluster, pod).kind, pod) && !isImportAddOn(cluster, workloadOf(cluster, pod).id),
    );
    for (const [id, pods] of groupBy(judged, (pod) => workloadOf(cluster, pod).id)) this.start(id, pods);
    for (const rule of [...this.budgetRules(judged), ...this.majorityRules()])
      for (const id of rule.workloads) this.rules.get(id)!.push(rule);
    cluster.watch<PodObject>('pods', (key, pod) => this.follow(key, pod));
  }

  /** Call this after a node loses power, and before reading the histories. */
  update(): void {
    for (const id of this.workloads.keys()) this.count(id);
  }

  private start(id: string, pods: readonly PodObject[]): void {
    const before = pods.length;
    const times = { outageUs: 0, degradedUs: 0, countedUs: this.cluster.nowUs };
    this.workloads.set(id, {
      before,
      pods,
      now: before,
      least: before,
      leastListed: before,
      isDegraded: false,
      ...times,
    });
    this.listed.set(id, new Map(pods.map((pod) => [`pods/${objectKey(pod)}`, pod])));
    for (const key of this.listed.get(id)!.keys()) this.owners.set(key, id);
    this.rules.set(id, []);
  }

  private budgetRules(pods: readonly PodObject[]): Rule[] {
    const byNamespace = groupBy(pods, ({ metadata }) => metadata.namespace!);
    return this.cluster.objects('poddisruptionbudgets').map((budget) => {
      const selector = selectorFromLabelSelector(budget.spec.selector);
      const own = (byNamespace.get(budget.metadata.namespace!) ?? []).filter(
        (pod) => budgetsOf([budget], pod).length > 0,
      );
      return {
        rule: 'budget',
        pods: budget.status?.desiredHealthy ?? 0,
        workloads: distinct(own.map((pod) => workloadOf(this.cluster, pod).id)),
        counts: ({ metadata }) => selector.matches(metadata.labels ?? {}),
      };
    });
  }

  private majorityRules(): Rule[] {
    return [...this.workloads].flatMap(([id, { pods }]): Rule[] => {
      const { object } = workloadOf(this.cluster, pods[0]!);
      if (object?.kind !== 'StatefulSet') return [];
      return [
        { rule: 'majority', pods: Math.floor(object.spec.replicas / 2) + 1, workloads: [id], counts: () => true },
      ];
    });
  }

  private follow(key: string, pod: PodObject | undefined): void {
    const isReady = pod !== undefined && isListed(pod);
    if (isReady === this.owners.has(key)) return;
    const id = this.owners.get(key) ?? workloadOf(this.cluster, pod!).id;
    const listed = this.listed.get(id);
    if (!listed) return;
    if (isReady) {
      listed.set(key, pod);
      this.owners.set(key, id);
    } else {
      listed.delete(key);
      this.owners.delete(key);
    }
    for (const other of distinct([id, ...this.rules.get(id)!.flatMap(({ workloads }) => workloads)])) this.count(other);
  }

  private working(id: string): PodObject[] {
    return [...this.listed.get(id)!.values()].filter(({ spec }) => !this.cluster.isDown(spec!.nodeName));
  }

  private isBroken({ pods, workloads, counts }: Rule): boolean {
    return workloads.flatMap((id) => this.working(id)).filter(counts).length < pods;
  }

  private count(id: string): void {
    const history = this.workloads.get(id)!;
    const { nowUs } = this.cluster;
    if (history.now === 0) history.outageUs += nowUs - history.countedUs;
    if (history.isDegraded) history.degradedUs += nowUs - history.countedUs;
    history.countedUs = nowUs;
    history.now = this.working(id).length;
    history.least = Math.min(history.least, history.now);
    const broken = history.now < history.before ? this.rules.get(id)!.find((rule) => this.isBroken(rule)) : undefined;
    history.isDegraded = broken !== undefined;
    if (broken) history.floor ??= { rule: broken.rule, pods: broken.pods };
    const { size } = this.listed.get(id)!;
    if (size < history.leastListed) [history.leastListed, history.leastListedUs] = [size, nowUs];
  }
}
