import { getOrInsert } from '../../../../protocol/collections.ts';
import type { Draw } from '../../../engine/index.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';
import { type Release, releaseOf } from '../../../versions/index.ts';
import type { Snapshot } from '../cache/snapshot.ts';
import type { CycleState, StateKey } from './cycle-state.ts';
import type {
  AnyPlugin,
  BindPlugin,
  FilterPlugin,
  Handle,
  NodeStatuses,
  Nominator,
  PermitPlugin,
  PluginArgs,
  PluginFactory,
  PostBindPlugin,
  PostFilterPlugin,
  PostFilterResult,
  PreBindPlugin,
  PreEnqueuePlugin,
  PreFilterPlugin,
  PreScorePlugin,
  QueueSortPlugin,
  ReservePlugin,
  ScorePlugin,
} from './interface.ts';
import type { Listers } from './listers.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import { Status } from './status.ts';

/** One plugin in a profile. */
export interface ProfileEntry {
  readonly name: string;
  readonly plugin: PluginFactory;
  /** The weight of the plugin's score, or 0 if it doesn't score. */
  readonly weight: number;
}

/** Maps each extension point, as named in KubeSchedulerConfiguration, to the plugin method that implements it. */
const methods = {
  preEnqueue: 'preEnqueue',
  queueSort: 'compare',
  preFilter: 'preFilter',
  filter: 'filter',
  postFilter: 'postFilter',
  preScore: 'preScore',
  score: 'score',
  reserve: 'reserve',
  permit: 'permit',
  preBind: 'preBind',
  bind: 'bind',
  postBind: 'postBind',
} as const;

export type ExtensionPoint = keyof typeof methods;
export const extensionPoints = Object.keys(methods) as readonly ExtensionPoint[];

/** A plugin at one extension point; the weight counts for scores. */
export interface PointEntry {
  readonly name: string;
  readonly weight: number;
}

export interface FrameworkOptions extends Pick<Handle, 'snapshot' | 'listers' | 'nominator' | 'chance' | 'nowUs'> {
  readonly profile: readonly ProfileEntry[];
  /** The plugins at each extension point, in order. If absent, each plugin runs at all its points, in profile order. */
  readonly points?: ReadonlyMap<ExtensionPoint, readonly PointEntry[]>;
  /** The percentage of nodes to evaluate. If 0 or absent, it adapts to the cluster's size. */
  readonly percentageOfNodesToScore?: number;
  readonly args?: PluginArgs;
  /** Defaults to v1.32. The releases differ only in their messages. */
  readonly release?: Release;
}

/** The result of PreFilter: a rejection, or the nodes to evaluate (null for all). */
interface PreFilterRun {
  readonly rejection: Status | null;
  readonly nodeNames: ReadonlySet<string> | null;
  /** The plugins that excluded nodes, sorted. */
  readonly narrowedBy: readonly string[];
}

export interface WeightedScore {
  readonly plugin: ScorePlugin;
  readonly weight: number;
}

/** Runs the plugins of a profile in its order. Source: kubernetes v1.32 pkg/scheduler/framework/runtime/framework.go. */
export class Framework implements Handle {
  readonly plugins: readonly AnyPlugin[];
  readonly queueSort: QueueSortPlugin;
  readonly preEnqueues: readonly PreEnqueuePlugin[];
  readonly preFilters: readonly PreFilterPlugin[];
  readonly filters: readonly FilterPlugin[];
  readonly postFilters: readonly PostFilterPlugin[];
  readonly preScores: readonly PreScorePlugin[];
  readonly scores: readonly WeightedScore[];
  readonly reserves: readonly ReservePlugin[];
  readonly permits: readonly PermitPlugin[];
  readonly preBinds: readonly PreBindPlugin[];
  readonly binds: readonly BindPlugin[];
  readonly postBinds: readonly PostBindPlugin[];
  readonly percentageOfNodesToScore: number;
  private readonly extensions: readonly PreFilterPlugin[];
  private readonly activeFilters = new Map<number, readonly FilterPlugin[]>();
  private readonly activeScores = new Map<number, readonly WeightedScore[]>();
  private readonly options: FrameworkOptions;
  private states = 0;

  constructor(options: FrameworkOptions) {
    this.options = options;
    const made = options.profile.map(({ plugin, weight }) => ({ plugin: plugin(this, options.args ?? {}), weight }));
    this.plugins = made.map(({ plugin }) => plugin);
    const weighted = (point: ExtensionPoint): { plugin: AnyPlugin; weight: number }[] => {
      const named = options.points
        ?.get(point)
        ?.flatMap(({ name, weight }) =>
          made.filter(({ plugin }) => plugin.name === name).map(({ plugin }) => ({ plugin, weight })),
        );
      return (named ?? made).filter(({ plugin }) => plugin[methods[point]]);
    };
    const at = (point: ExtensionPoint): AnyPlugin[] => weighted(point).map(({ plugin }) => plugin);
    this.queueSort = at('queueSort')[0] as QueueSortPlugin;
    this.preEnqueues = at('preEnqueue') as PreEnqueuePlugin[];
    this.preFilters = at('preFilter') as PreFilterPlugin[];
    this.filters = at('filter') as FilterPlugin[];
    this.postFilters = at('postFilter') as PostFilterPlugin[];
    this.preScores = at('preScore') as PreScorePlugin[];
    this.scores = weighted('score').filter(({ weight }) => weight > 0) as WeightedScore[];
    this.reserves = at('reserve') as ReservePlugin[];
    this.permits = at('permit') as PermitPlugin[];
    this.preBinds = at('preBind') as PreBindPlugin[];
    this.binds = at('bind') as BindPlugin[];
    this.postBinds = at('postBind') as PostBindPlugin[];
    this.percentageOfNodesToScore = options.percentageOfNodesToScore ?? 0;
    this.extensions = this.preFilters.filter((plugin) => plugin.addPod);
  }

  get release(): Release {
    return this.options.release ?? releaseOf();
  }

  get snapshot(): Snapshot {
    return this.options.snapshot;
  }

  get listers(): Listers {
    return this.options.listers;
  }

  get nominator(): Nominator {
    return this.options.nominator;
  }

  chance(purpose: string, pod: PodInfo): Draw {
    return this.options.chance(purpose, pod);
  }

  nowUs(): number {
    return this.options.nowUs();
  }

  stateKey<T>(name: string): StateKey<T> {
    return { name, index: this.states++ };
  }

  runPreEnqueue(pod: PodInfo): Status | null {
    for (const plugin of this.preEnqueues) {
      const status = plugin.preEnqueue(pod);
      if (status !== null) return status;
    }
    return null;
  }

  /** Source: as above, RunPreFilterPlugins. */
  runPreFilter(state: CycleState, pod: PodInfo): PreFilterRun {
    let nodeNames: ReadonlySet<string> | null = null;
    let rejection: Status | null = null;
    const narrowedBy: string[] = [];
    for (const plugin of this.preFilters) {
      const outcome = plugin.preFilter(state, pod);
      if (outcome === null) continue;
      if (outcome instanceof Status) {
        if (outcome.code === 'Skip') state.skippedFilters |= this.filterBit(plugin.name);
        else if (outcome.code !== 'Unschedulable') return { rejection: outcome, nodeNames, narrowedBy };
        // Preemption may help, so keep going. Its dry run needs the other plugins' state.
        else rejection = outcome;
        continue;
      }
      narrowedBy.push(plugin.name);
      nodeNames = nodeNames === null ? outcome : intersection(nodeNames, outcome);
      if (nodeNames.size === 0) return { rejection: narrowedToNothing(narrowedBy), nodeNames, narrowedBy };
    }
    return { rejection, nodeNames, narrowedBy: narrowedBy.sort(compareStrings) };
  }

  private filterBit(name: string): number {
    const index = this.filters.findIndex((plugin) => plugin.name === name);
    return index < 0 ? 0 : 1 << index;
  }

  /** Returns the Filter plugins that aren't skipped in this cycle. */
  filtersFor(state: CycleState): readonly FilterPlugin[] {
    return getOrInsert(this.activeFilters, state.skippedFilters, () =>
      this.filters.filter((_, index) => (state.skippedFilters & (1 << index)) === 0),
    );
  }

  runFilters(state: CycleState, pod: PodInfo, node: NodeInfo): Status | null {
    const filters = this.filtersFor(state);
    for (let i = 0; i < filters.length; i++) {
      const status = filters[i].filter(state, pod, node);
      if (status !== null) return status;
    }
    return null;
  }

  /** Source: as above, RunFilterPluginsWithNominatedPods. */
  filterWithNominated(state: CycleState, pod: PodInfo, node: NodeInfo): Status | null {
    if (this.nominator.empty) return this.runFilters(state, pod, node);
    const nominated = this.nominator
      .nominatedTo(node.name)
      .filter((other) => other.priority >= pod.priority && other.uid !== pod.uid);
    if (nominated.length > 0) {
      const trialState = state.clone();
      const trialNode = node.clone();
      for (const other of nominated) {
        trialNode.addPod(other);
        this.addPod(trialState, pod, other, trialNode);
      }
      const status = this.runFilters(trialState, pod, trialNode);
      if (status !== null) return status;
    }
    // Filter again without the nominated pods, because they may never run on this node.
    return this.runFilters(state, pod, node);
  }

  addPod(state: CycleState, pod: PodInfo, added: PodInfo, node: NodeInfo): void {
    for (const plugin of this.extensions) if (!this.skips(state, plugin)) plugin.addPod!(state, pod, added, node);
  }

  removePod(state: CycleState, pod: PodInfo, removed: PodInfo, node: NodeInfo): void {
    for (const plugin of this.extensions) if (!this.skips(state, plugin)) plugin.removePod!(state, pod, removed, node);
  }

  private skips(state: CycleState, plugin: PreFilterPlugin): boolean {
    return (state.skippedFilters & this.filterBit(plugin.name)) !== 0;
  }

  runPostFilter(state: CycleState, pod: PodInfo, statuses: NodeStatuses): PostFilterResult {
    let last: PostFilterResult = { nominatedNode: null, status: null, victims: [], candidates: [] };
    for (const plugin of this.postFilters) {
      last = plugin.postFilter(state, pod, statuses);
      if (last.status === null) return last;
    }
    return last;
  }

  /** Returns the Score plugins that aren't skipped, or an error. */
  runPreScore(state: CycleState, pod: PodInfo, nodes: readonly NodeInfo[]): readonly WeightedScore[] | Status {
    for (const plugin of this.preScores) {
      const status = plugin.preScore(state, pod, nodes);
      if (status === null) continue;
      if (status.code !== 'Skip') return status;
      state.skippedScores |= this.scoreBit(plugin.name);
    }
    return this.scoresFor(state.skippedScores);
  }

  private scoreBit(name: string): number {
    const index = this.scores.findIndex(({ plugin }) => plugin.name === name);
    return index < 0 ? 0 : 1 << index;
  }

  private scoresFor(skipped: number): readonly WeightedScore[] {
    return getOrInsert(this.activeScores, skipped, () =>
      this.scores.filter((_, index) => (skipped & (1 << index)) === 0),
    );
  }

  /** Runs the Reserve plugins. On failure, it unreserves and returns the status. */
  runReserve(state: CycleState, pod: PodInfo, node: string): Status | null {
    for (const plugin of this.reserves) {
      const status = plugin.reserve(state, pod, node);
      if (status === null) continue;
      this.runUnreserve(state, pod, node);
      return status;
    }
    return null;
  }

  runUnreserve(state: CycleState, pod: PodInfo, node: string): void {
    for (let i = this.reserves.length - 1; i >= 0; i--) this.reserves[i].unreserve(state, pod, node);
  }
}

const intersection = (a: ReadonlySet<string>, b: ReadonlySet<string>): ReadonlySet<string> =>
  new Set([...a].filter((name) => b.has(name)));

function narrowedToNothing(plugins: readonly string[]): Status {
  const sorted = [...plugins].sort(compareStrings);
  const reason =
    sorted.length === 1
      ? `node(s) didn't satisfy plugin ${sorted[0]}`
      : `node(s) didn't satisfy plugin(s) [${sorted.join(' ')}] simultaneously`;
  return new Status('UnschedulableAndUnresolvable', [reason]);
}
