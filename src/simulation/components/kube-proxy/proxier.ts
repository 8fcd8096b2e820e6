import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { EndpointSlice } from 'kubernetes-types/discovery/v1.d.ts';
import { objectKey, type Typed } from '../../apimachinery/meta.ts';
import type { SharedInformer } from '../../client-go/index.ts';
import type { Actor } from '../../engine/index.ts';
import { type Kernel, kernelOf } from '../../linux/index.ts';
import { type Backend, Services } from './backend.ts';
import { BoundedFrequencyRunner } from './bounded-frequency.ts';
import { HealthServers } from './health.ts';
import type { KubeProxyInspection } from '../../../protocol/insides/kube-proxy.ts';
import { iptablesBackend } from './iptables/backend.ts';
import type { SchedulerName } from './ipvs/schedulers.ts';
import { proxyModesModule } from './lazy.ts';
import { portsOf, readyEndpoints } from './service-ports.ts';
import { matchedRules, readyAddresses } from './observed-rules.ts';

export const SERVICE_INDEX = 'service';
const SERVICE_NAME = 'kubernetes.io/service-name';
const OWNER = 'kube-proxy';
const MAX_LISTED = 100;

/** As in KubeProxyConfiguration v1alpha1. */
export interface ProxierOptions {
  readonly nodeName: string;
  readonly zone?: string;
  /** Default 10.244.0.0/16. */
  readonly clusterCidr?: string;
  /** Default iptables. */
  readonly mode?: KubeProxyInspection['mode'];
  /**
   * The minimum sync period of the selected mode. Defaults to 1 s, or 0 for ipvs, which writes every change at once.
   */
  readonly minSyncPeriodUs?: number;
  /** ipvs.scheduler. Default rr. */
  readonly scheduler?: SchedulerName;
}

/** The Service that a slice belongs to, as `namespace/name`. */
export const serviceOfSlice = (slice: Typed<EndpointSlice>): string =>
  `${slice.metadata.namespace}/${slice.metadata.labels?.[SERVICE_NAME] ?? ''}`;

/**
 * Keeps the node's rules in sync with Services and EndpointSlices. A sync only records the changed Services. Rules are
 * derived on demand, for a packet or for display, so a thousand nodes cost almost nothing. Source: kubernetes v1.32
 * pkg/proxy/{iptables,ipvs,nftables}/proxier.go. Differs: there are no external IPs and no IPv6. Load balancer
 * addresses have no rules, as with `ipMode: Proxy`. Rules take effect immediately, however many there are. Session
 * affinity is lost when kube-proxy restarts. Reading the rules requires no capability.
 */
export class Proxier {
  private readonly dirty = new Set<string>();
  private readonly runner: BoundedFrequencyRunner;
  private readonly kernel: Kernel;
  private readonly rules: Services;
  private readonly backend: Backend;
  private readonly health: HealthServers;
  private lastSyncUs = -1;
  private syncs = 0;
  private readonly self: Actor;
  private readonly mode: KubeProxyInspection['mode'];
  private readonly services: SharedInformer<Typed<Service>>;
  private readonly slices: SharedInformer<Typed<EndpointSlice>>;

  constructor(
    self: Actor,
    options: ProxierOptions,
    services: SharedInformer<Typed<Service>>,
    slices: SharedInformer<Typed<EndpointSlice>>,
  ) {
    const {
      nodeName,
      zone,
      clusterCidr = '10.244.0.0/16',
      mode = 'iptables',
      scheduler = 'rr',
      minSyncPeriodUs = mode === 'ipvs' ? 0 : 1_000_000,
    } = options;
    this.self = self;
    this.mode = mode;
    this.services = services;
    this.slices = slices;
    this.kernel = kernelOf(self.engine, self.machine);
    this.rules = new Services(
      { nodeName, nodeIP: this.kernel.host.address, zone, clusterCidr, localhostNodePorts: mode === 'iptables' },
      () => self.engine.nowUs,
    );
    this.backend =
      mode === 'ipvs'
        ? proxyModesModule.get().ipvsBackend(this.rules, scheduler)
        : mode === 'nftables'
          ? proxyModesModule.get().nftablesBackend(this.rules)
          : mode === 'userspace'
            ? proxyModesModule.get().userspaceBackend(this.rules, self, this.kernel)
            : iptablesBackend(this.rules);
    this.health = new HealthServers(self, this.kernel.host, nodeName);
    this.runner = new BoundedFrequencyRunner(self, minSyncPeriodUs, () => this.sync());
  }

  /** Subscribes to both informers. The first sync runs once both have synced. */
  start(): void {
    const service = (object: Typed<Service>): void => this.changed(objectKey(object));
    const slice = (object: Typed<EndpointSlice>): void => this.changed(serviceOfSlice(object));
    this.services.onChange(service);
    this.slices.onChange(slice);
    this.health.start();
    this.self.spawn(this.runner.loop(), 0);
    this.runner.run();
  }

  private changed(key: string): void {
    this.dirty.add(key);
    this.runner.run();
  }

  private sync(): void {
    for (const key of this.dirty) this.take(key);
    const count = this.dirty.size;
    this.dirty.clear();
    this.lastSyncUs = this.self.engine.nowUs;
    this.syncs++;
    // This process's first sync replaces any rules that a previous process left.
    this.kernel.netfilter.restore(OWNER, this.backend.tables, this.backend.translate);
    this.kernel.netfilter.rulesFor = (flow) => matchedRules(this.rules, this.mode, flow);
    this.self.why('kube-proxy.synced', `nodes/${this.rules.place.nodeName}`, {
      services: this.rules.synced.size,
      changed: count,
    });
    this.self.touch();
  }

  private take(key: string): void {
    const slash = key.indexOf('/');
    const service = this.services.get(key.slice(0, slash), key.slice(slash + 1));
    if (!service || service.spec?.type === 'ExternalName') this.rules.set(key, undefined);
    else this.rules.set(key, { service, slices: [...this.slices.store.byIndex(SERVICE_INDEX, key).values()] });
    this.health.update(key, this.rules.synced.get(key));
  }

  /**
   * Returns the rules for one Service (`namespace/name`, or '' for all) as of the last sync, in the format of the
   * mode's tool. Returns undefined if it has none.
   */
  rulesOf(key: string): string | undefined {
    if (key === '') return this.kernel.netfilter.print(this.backend.tool);
    const synced = this.rules.synced.get(key);
    return synced && this.backend.print(portsOf(synced, this.rules.place));
  }

  inspect(): KubeProxyInspection {
    let endpoints = 0;
    let ports = 0;
    const list: KubeProxyInspection['list'][number][] = [];
    for (const [service, synced] of this.rules.synced) {
      const clusterIP = synced.service.spec?.clusterIP ?? '';
      let ready = 0;
      for (const slice of synced.slices) ready += readyEndpoints(slice);
      if (list.length < MAX_LISTED)
        list.push({ service, clusterIP, endpoints: ready, addresses: readyAddresses(synced) });
      if (clusterIP === '' || clusterIP === 'None') continue;
      endpoints += ready;
      ports += synced.service.spec?.ports?.length ?? 0;
    }
    const { mode, lastSyncUs, syncs, backend } = this;
    return {
      mode,
      tool: backend.tool,
      services: this.rules.synced.size,
      endpoints,
      rules: backend.count(ports, endpoints),
      lastSyncUs,
      syncs,
      pending: this.dirty.size,
      list,
    };
  }
}
