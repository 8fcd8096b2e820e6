import { outagesOf } from '../../../read-cluster/outage.ts';
import type { StoppedProcess } from '../../../app/kit/failures/stopped.ts';
import type { Store } from '../../../app/state/index.ts';
import type { ObjectRecord, TallyRecord } from '../../../protocol/index.ts';
import { hasPower } from '../../../read-cluster/nodes.ts';
import { isReady, isTerminating } from '../../../read-cluster/objects.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { pulledParts } from './pulled.ts';

const RECENT_US = 12_000_000;
const NODE_DAEMONS = { kubelet: /^kubelet$/, runtime: /^(containerd|crio|dockerd)$/, proxy: /^kube-proxy$/ };

/** What the experiments read from the present cluster. */
export class Scene {
  readonly store: Store;

  constructor(store: Store) {
    this.store = store;
  }

  get nowUs(): number {
    return this.store.playback.getState().nowUs;
  }

  /** The stopped daemon of this kind on a node, or on any node. */
  daemon(kind: keyof typeof NODE_DAEMONS, node?: string): StoppedProcess | undefined {
    return pulledParts(this.store).find(
      ({ component, machine }) => NODE_DAEMONS[kind].test(component) && (node ?? machine) === machine,
    );
  }

  /** The outage of a control plane component, if no other instance is doing its work. */
  down(component: string) {
    return this.outages.find((outage) => outage.component === component && outage.next !== 'spare');
  }

  /** The failed instance of a control plane component, if another is doing its work. */
  spare(component: string) {
    return this.outages.find((outage) => outage.component === component && outage.next === 'spare');
  }

  private get outages() {
    return outagesOf(this.store.world, this.nowUs, { renewDeadlineUs: 0 });
  }

  get recentRequests(): readonly TallyRecord[] {
    return this.store.tallies.between(this.nowUs - RECENT_US, this.nowUs);
  }

  /** The pod to experiment on. One that serves users shows the most, preferably on a node that is broken, or whole. */
  podOn(node: 'broken' | 'whole'): ObjectRecord | undefined {
    const { world } = this.store;
    const rank = (pod: ObjectRecord): number =>
      (this.daemon('kubelet', nodeNameOf(pod)) || this.daemon('runtime', nodeNameOf(pod))
        ? node === 'broken'
          ? 4
          : -4
        : 0) +
      (this.serves(pod) ? 2 : 0) +
      Number(isReady(pod));
    return world.ownPods
      .keys('')
      .toSorted()
      .map((key) => world.object(key)!)
      .filter((pod) => controllerOf(pod)?.kind === 'ReplicaSet' && !isTerminating(pod))
      .filter((pod) => hasPower(world, nodeNameOf(pod)))
      .filter(({ object }) => object['status']?.containerStatuses?.[0]?.state?.running)
      .sort((a, b) => rank(b) - rank(a))[0];
  }

  private serves(pod: ObjectRecord): boolean {
    return this.recentRequests.some(({ service }) => selects(this.store.world.object(`services/${service}`), pod));
  }

  /** A Ready worker with none of its daemons stopped. */
  get wholeNode(): string | undefined {
    const { world } = this.store;
    const broken = pulledParts(this.store).map(({ machine }) => machine);
    return world.machinesByRole
      .keys('worker')
      .toSorted()
      .findLast((name) => {
        const node = world.object(`nodes/${name}`);
        return node && isReady(node) && hasPower(world, name) && !broken.includes(name);
      });
  }
}
