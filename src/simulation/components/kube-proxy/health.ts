import type { HttpAnswer } from '../../contracts/programs.ts';
import { formatMicroTime } from '../../apimachinery/time.ts';
import type { Actor } from '../../engine/index.ts';
import type { NetworkNamespace } from '../../linux/index.ts';
import type { SyncedService } from './service-ports.ts';

const HEALTHZ_PORT = 10_256;

/**
 * Serves the HTTP health checks for load balancers. Port 10256 reports kube-proxy's health, and the
 * `healthCheckNodePort` of a Service with `externalTrafficPolicy: Local` reports whether the node has ready pods for
 * it. Source: kubernetes v1.32 pkg/proxy/healthcheck/proxy_health.go and service_health.go. Differs: the health check
 * still reports a node as eligible while the node is being deleted.
 */
export class HealthServers {
  /** The health check port of each Service that has one. */
  private ports: Map<string, number> | undefined;
  private readonly self: Actor;
  private readonly host: NetworkNamespace;
  private readonly nodeName: string;

  constructor(self: Actor, host: NetworkNamespace, nodeName: string) {
    this.self = self;
    this.host = host;
    this.nodeName = nodeName;
  }

  start(): void {
    const { engine } = this.self;
    this.serve(HEALTHZ_PORT, () => {
      const now = formatMicroTime(engine.nowUs);
      return { status: 200, body: `{"lastUpdated": "${now}","currentTime": "${now}", "nodeEligible": true}` };
    });
  }

  /** Updates the server for a Service. Undefined means that the Service was deleted. */
  update(key: string, synced: SyncedService | undefined): void {
    const port = synced?.service.spec?.healthCheckNodePort;
    const before = this.ports?.get(key);
    if (before !== undefined && before !== port) {
      this.host.daemons.delete(before);
      this.ports!.delete(key);
    }
    if (!port || !synced) return;
    (this.ports ??= new Map<string, number>()).set(key, port);
    this.serve(port, () => this.healthOf(synced));
  }

  private serve(port: number, http: () => HttpAnswer): void {
    this.host.daemons.set(port, {
      isRunning: () => this.self.state === 'running',
      answer: () => ({ outcome: 'open', http: http() }),
    });
  }

  private healthOf({ service: { metadata }, slices }: SyncedService): HttpAnswer {
    const ready = slices
      .flatMap(({ endpoints }) => endpoints)
      .filter(({ nodeName, conditions }) => nodeName === this.nodeName && conditions?.ready !== false).length;
    return {
      status: ready > 0 ? 200 : 503,
      body: `{
	"service": {
		"namespace": "${metadata.namespace}",
		"name": "${metadata.name}"
	},
	"localEndpoints": ${ready},
	"serviceProxyHealthy": true
}`,
    };
  }
}
