import { append } from '../../../protocol/collections.ts';
import type { ResourceMetrics } from '../../contracts/kubelet.ts';
import { type Actor, Future, isNetworkFailure, type Process } from '../../engine/index.ts';
import { type MetricsPoint, Points } from './points.ts';

/** --metric-resolution of the released manifest. */
const RESOLUTION_US = 15_000_000;
const TIMEOUT_US = 10_000_000;
/** Scrapes are staggered by 8 ms per node, over at most 4 s. */
const SPREAD_PER_NODE_US = 8_000;
const MOST_SPREAD_US = 4_000_000;

/**
 * Scrapes container usage from every kubelet. Source: kubernetes-sigs/metrics-server v0.7 pkg/scraper/scraper.go and
 * pkg/server/server.go, runScrape.
 */
export class Scraper {
  readonly nodes = new Points(RESOLUTION_US);
  readonly containers = new Points(RESOLUTION_US);
  /** Container keys of each pod, as of the last scrape. */
  pods: ReadonlyMap<string, readonly string[]> = new Map();
  scrapedAtUs = -1;
  answered = 0;
  asked = 0;
  private readonly self: Actor;
  private readonly names: () => readonly string[];
  private readonly kubelet: (node: string) => Actor | undefined;

  constructor(self: Actor, names: () => readonly string[], kubelet: (node: string) => Actor | undefined) {
    this.self = self;
    this.names = names;
    this.kubelet = kubelet;
  }

  *run(): Process<void> {
    const { engine } = this.self;
    for (let nextUs = engine.nowUs; ;) {
      yield* this.scrape();
      // Like a Go ticker, skip the ticks that were missed.
      while (nextUs <= engine.nowUs) nextUs += RESOLUTION_US;
      yield nextUs - engine.nowUs;
    }
  }

  private *scrape(): Process<void> {
    const names = this.names();
    const answers = new Map<string, ResourceMetrics>();
    const done = new Future<true>();
    let open = names.length;
    const spreadUs =
      names.length * SPREAD_PER_NODE_US < MOST_SPREAD_US ? names.length * SPREAD_PER_NODE_US : MOST_SPREAD_US;
    const random = this.self.engine.random.stream(`${this.self.id}/spread`);
    for (const name of names) {
      const task = this.self.spawn(this.ask(name, random.int(spreadUs), answers), 0);
      task.onDone = () => void (--open === 0 && done.resolve(true));
    }
    if (names.length > 0) yield done;
    this.take(answers);
    this.asked = names.length;
    this.self.touch();
  }

  private *ask(node: string, delayUs: number, answers: Map<string, ResourceMetrics>): Process<void> {
    yield delayUs;
    const kubelet = this.kubelet(node);
    if (!kubelet) return;
    const reply = yield* this.self.engine.network.call<ResourceMetrics>(
      this.self,
      kubelet,
      'metrics/resource',
      'GET /metrics/resource',
      null,
      { kind: 'heartbeat', about: `nodes/${node}`, timeoutUs: TIMEOUT_US },
    );
    if (!isNetworkFailure(reply)) answers.set(node, reply);
  }

  private take(answers: ReadonlyMap<string, ResourceMetrics>): void {
    const nodes = new Map<string, MetricsPoint>();
    const containers = new Map<string, MetricsPoint>();
    const pods = new Map<string, string[]>();
    for (const [name, { atUs, node, containers: found }] of answers) {
      nodes.set(name, { atUs, ...node });
      for (const { namespace, pod, container, ...point } of found) {
        const owner = `${namespace}/${pod}`;
        const key = `${owner}/${container}`;
        containers.set(key, { atUs, ...point });
        append(pods, owner, key);
      }
    }
    this.nodes.store(nodes, false);
    this.containers.store(containers, true);
    this.pods = pods;
    this.answered = answers.size;
    this.scrapedAtUs = this.self.engine.nowUs;
  }
}
