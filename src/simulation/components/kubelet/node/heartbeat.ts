import type { Lease } from 'kubernetes-types/coordination/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isAlreadyExists, isNotFound } from '../../../apimachinery/status.ts';
import { formatMicroTime } from '../../../apimachinery/time.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { KubeletComponent } from '../context.ts';

const NAMESPACE = 'kube-node-lease';
const MAX_UPDATE_RETRIES = 5;
const ENSURE_BACKOFF_US = 100_000;
const ENSURE_BACKOFF_MAX_US = 7_000_000;
const HEARTBEAT = { kind: 'heartbeat' } as const;

/**
 * Renews the node's Lease, four times per lease duration. Source: kubernetes v1.32 staging component-helpers
 * apimachinery/lease/controller.go.
 */
export class LeaseController extends KubeletComponent {
  private latest: Typed<Lease> | undefined;
  lastRenewedUs = -1;
  private readonly client = this.context.heartbeatClient.resource(resources.leases);

  *run(): Process<void> {
    const periodUs = this.context.config.nodeLeaseDurationSeconds * 250_000;
    for (;;) {
      yield* this.sync();
      yield this.context.jitter(periodUs, 4);
    }
  }

  private *sync(): Process<void> {
    // Only this kubelet writes the Lease, so the cached copy is most likely current.
    if (this.latest && (yield* this.update(this.latest))) return;
    const { lease, created } = yield* this.ensure();
    this.latest = lease;
    if (lease && created) this.renewed(lease);
    else if (lease) yield* this.update(lease);
  }

  private *update(base: Typed<Lease>): Process<boolean> {
    let lease: Typed<Lease> | undefined = base;
    for (let i = 0; i < MAX_UPDATE_RETRIES && lease; i++) {
      const reply = yield* this.client.update(this.renew(lease), HEARTBEAT);
      if (!isFailure(reply)) {
        this.renewed(reply);
        return true;
      }
      if (reply.code === 409) lease = (yield* this.ensure()).lease;
    }
    return false;
  }

  /**
   * Gets or creates the Lease, retrying indefinitely. The Node owns the Lease, so if the Node isn't registered yet,
   * creation waits until the next renewal.
   */
  private *ensure(): Process<{ lease?: Typed<Lease>; created: boolean }> {
    const { nodeName } = this.context.options;
    for (
      let sleepUs = ENSURE_BACKOFF_US;
      ;
      sleepUs = sleepUs * 2 > ENSURE_BACKOFF_MAX_US ? ENSURE_BACKOFF_MAX_US : sleepUs * 2
    ) {
      const found = yield* this.client.get(NAMESPACE, nodeName, HEARTBEAT);
      if (!isFailure(found)) return { lease: found, created: false };
      if (isNotFound(found)) {
        const node = yield* this.context.heartbeatClient.resource(resources.nodes).get('', nodeName, HEARTBEAT);
        if (isFailure(node)) return { created: false };
        const created = yield* this.client.create(this.first(node.metadata.uid!), HEARTBEAT);
        if (!isFailure(created)) return { lease: created, created: true };
        if (isAlreadyExists(created)) continue;
      }
      yield sleepUs;
    }
  }

  private renewed(lease: Typed<Lease>): void {
    this.latest = lease;
    this.lastRenewedUs = this.context.nowUs;
    this.context.self.touch();
  }

  private renew(base: Typed<Lease>): Typed<Lease> {
    return { ...base, spec: { ...base.spec, renewTime: formatMicroTime(this.context.nowUs) } };
  }

  private first(uid: string): Typed<Lease> {
    const {
      options: { nodeName: name },
      config,
      nowUs,
    } = this.context;
    return {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name, namespace: NAMESPACE, ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }] },
      spec: {
        holderIdentity: name,
        leaseDurationSeconds: config.nodeLeaseDurationSeconds,
        renewTime: formatMicroTime(nowUs),
      },
    } as Typed<Lease>;
  }
}
