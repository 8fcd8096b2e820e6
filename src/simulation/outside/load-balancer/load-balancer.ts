import type { LoadBalancerInspection } from '../../../protocol/insides/load-balancer.ts';
import type { Actor } from '../../engine/index.ts';

/**
 * Whether a component connects to the API server on its own machine instead of through the load balancer, as kubeadm
 * configures it.
 */
const isLocal = ({ component }: Actor): boolean =>
  component === 'kube-scheduler' || component === 'kube-controller-manager';

/**
 * One address for several API servers, like kubeadm's `controlPlaneEndpoint`. Each connection goes to the next healthy
 * server and stays there. Differs: the API server load balancer picks a server but doesn't relay traffic, so messages
 * take one hop and the load balancer can't fail. Like HAProxy, it checks `/readyz` every 2 s, removes a server after
 * three failures, restores it after two successes, and closes connections to an unhealthy server (`on-marked-down
 * shutdown-sessions`). A refused connection is retried on another server immediately.
 */
export class LoadBalancer {
  private readonly down = new Set<Actor>();
  private next = 0;
  servers: readonly Actor[] = [];

  standBefore(servers: readonly Actor[]): void {
    this.servers = servers;
    // When a server loses power, its watchers are notified only once the load balancer detects that.
    for (const server of servers) server.lingering = [];
  }

  /** Opens a connection for one client. Call the returned function for each request to get its server. */
  connect(client: () => Actor): () => Actor {
    let at: Actor | undefined;
    return () => {
      if (at === undefined || !this.serves(at, client)) at = this.choose(client);
      return at;
    };
  }

  isUp(server: Actor): boolean {
    return !this.down.has(server);
  }

  markUp(server: Actor): void {
    this.down.delete(server);
  }

  /** Stops sending connections to a server and closes its existing ones. */
  markDown(server: Actor): void {
    this.down.add(server);
    server.engine.network.shut(server, (client) => !isLocal(client));
  }

  inspect(): LoadBalancerInspection {
    return { servers: this.servers.map((server) => ({ server: server.id, up: this.isUp(server) })) };
  }

  /**
   * A stopped process refuses connections immediately, so clients fail over without waiting for the next health check.
   */
  private serves(server: Actor, client: () => Actor): boolean {
    const refuses = server.machine.powered && server.state === 'stopped';
    return !refuses && this.isUp(server) && !server.engine.network.isCut(client(), server);
  }

  /** Picks the next usable server round-robin, or simply the next one if none is usable. */
  private choose(client: () => Actor): Actor {
    const { servers, next } = this;
    const order = servers.map((_, index) => (next + index) % servers.length);
    const chosen = order.find((index) => this.serves(servers[index], client)) ?? next;
    this.next = (chosen + 1) % servers.length;
    return servers[chosen];
  }
}
