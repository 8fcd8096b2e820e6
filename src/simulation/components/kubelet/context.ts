import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { value } from '../../apimachinery/quantity.ts';
import { Client, EventRecorder } from '../../client-go/index.ts';
import type { Actor, RandomStream } from '../../engine/index.ts';
import { diskOf, hostAddress, kernelOf } from '../../linux/index.ts';
import type { Release } from '../../versions/index.ts';
import { CONTAINERD_SOCKET, defaultConfig, type KubeletConfig, type KubeletOptions } from './options.ts';
import { CriClient } from './runtime/cri-client.ts';

export type PodObject = Typed<Pod>;

export const podAbout = (pod: PodObject): string => `pods/${pod.metadata.namespace}/${pod.metadata.name}`;
/** Formats a pod for messages. Source: kubernetes v1.32 pkg/kubelet/util/format, Pod. */
export const podText = (pod: PodObject): string =>
  `${pod.metadata.name}_${pod.metadata.namespace}(${pod.metadata.uid})`;

/** The kubelet's shared dependencies: its identity, clients and random stream. */
export class KubeletContext {
  readonly config: KubeletConfig;
  readonly client: Client;
  /** Has its own connection and no rate limit, so that a busy kubelet doesn't appear to be down. */
  readonly heartbeatClient: Client;
  readonly recorder: EventRecorder;
  readonly cri: CriClient;
  readonly random: RandomStream;
  readonly hostIp: string;
  readonly hostIps: readonly { readonly ip: string }[];
  /** The number of times that the machine has booted. */
  readonly boots: number;
  /** When the kubelet started, which sets the phase of its periodic work. */
  readonly startedUs: number;
  /** Set once the runtime has reported its version. */
  runtimeName = 'containerd';
  readonly self: Actor;
  readonly release: Release;
  readonly options: KubeletOptions;

  constructor(self: Actor, options: KubeletOptions) {
    this.self = self;
    this.release = self.release;
    this.options = options;
    const config = (this.config = { ...defaultConfig, ...options.config });
    const who = { user: `system:node:${options.nodeName}`, userAgent: `kubelet/${self.release.gitVersion}` };
    this.client = new Client(self, options.server, { ...who, qps: config.kubeAPIQPS, burst: config.kubeAPIBurst });
    this.heartbeatClient = new Client(self, options.server, { ...who, qps: -1, timeoutUs: 10_000_000 });
    this.recorder = new EventRecorder(
      new Client(self, options.server, { ...who, qps: config.eventRecordQPS, burst: config.eventBurst }),
      'kubelet',
      options.nodeName,
    );
    this.cri = new CriClient(self, options.runtime, options.containerRuntimeEndpoint ?? CONTAINERD_SOCKET);
    this.random = self.engine.random.stream(`${self.id}/jitter`);
    this.hostIp = hostAddress(self.machine.name);
    this.hostIps = Object.freeze([Object.freeze({ ip: this.hostIp })]);
    this.startedUs = self.engine.nowUs;
    const kernel = kernelOf(self.engine, self.machine);
    this.boots = kernel.actor.starts;
    // The machine's capacity is configured only on the kubelet, so pass it on to the kernel and the disk.
    kernel.memoryBytes = value(options.capacity.memory);
    diskOf(self.machine).capacityBytes = value(options.capacity.ephemeralStorage);
  }

  get nowUs(): number {
    return this.self.engine.nowUs;
  }

  /** Returns true on a hollow node, which only simulates running containers, as in kubemark. */
  isHollow(): boolean {
    return this.runtimeName === 'fakeRuntime';
  }

  /** `baseUs` plus up to `percent` % of it. Source: apimachinery v0.32 pkg/util/wait, Jitter. */
  jitter(baseUs: number, percent: number): number {
    return baseUs + this.random.int(Math.floor((baseUs * percent) / 100) + 1);
  }

  /** Returns the next multiple of `periodUs` since the kubelet started that's strictly after `afterUs`. */
  nextTickUs(periodUs: number, afterUs: number): number {
    return this.startedUs + (Math.floor((afterUs - this.startedUs) / periodUs) + 1) * periodUs;
  }

  containerEvent(pod: PodObject, field: string, type: 'Normal' | 'Warning', reason: string, message: string): void {
    if (type === 'Normal' && pod.status?.phase === 'Pending' && this.options.isAlreadyRunning?.(pod.metadata)) return;
    this.recorder.event(pod, type, reason, message, field);
  }
}

/** Stores the context first, so that a component's field initializers can use it. */
export abstract class KubeletComponent {
  readonly context: KubeletContext;

  constructor(context: KubeletContext) {
    this.context = context;
  }
}
