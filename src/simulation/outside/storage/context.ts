import type { Node } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { value } from '../../apimachinery/quantity.ts';
import type { Actor, Process, RandomStream } from '../../engine/index.ts';
import {
  Client,
  EventRecorder,
  resources,
  runWorkers,
  type SharedInformer,
  SharedInformerFactory,
  Workqueue,
} from '../../client-go/index.ts';
import type { Disks } from './disks.ts';
import { drivers } from './drivers.ts';
import { ACCOUNT, NAMESPACE } from './manifests.ts';
import type { AttachmentObject, ClaimObject, ClassObject, VolumeObject } from './resources.ts';

/**
 * A driver's retry backoff starts at 1 s and doubles up to 5 min. Source: external-provisioner, --retry-interval-start
 * and -max.
 */
const RETRY = { baseUs: 1_000_000, maxUs: 300_000_000 } as const;
const WORKERS = 10;

/** What all sidecars of the drivers share. */
export class StorageContext {
  readonly client: Client;
  readonly informers: SharedInformerFactory;
  readonly random: RandomStream;
  readonly self: Actor;
  readonly disks: Disks;
  readonly isMinikube: boolean;
  readonly claims: SharedInformer<ClaimObject>;
  readonly volumes: SharedInformer<VolumeObject>;
  readonly classes: SharedInformer<ClassObject>;
  readonly attachments: SharedInformer<AttachmentObject>;
  readonly nodes: SharedInformer<Typed<Node>>;
  private readonly recorders = new Map<string, EventRecorder>();

  constructor(self: Actor, server: () => Actor, disks: Disks, isMinikube = false) {
    this.isMinikube = isMinikube;
    this.self = self;
    this.disks = disks;
    this.client = new Client(self, server, {
      user: `system:serviceaccount:${NAMESPACE}:${ACCOUNT}`,
      userAgent: 'csi-controller',
      qps: 50,
      burst: 100,
    });
    this.informers = new SharedInformerFactory(this.client);
    this.claims = this.informers.informer(resources.persistentVolumeClaims);
    this.volumes = this.informers.informer(resources.persistentVolumes);
    this.classes = this.informers.informer(resources.storageClasses);
    this.attachments = this.informers.informer(resources.volumeAttachments);
    this.nodes = this.informers.informer(resources.nodes);
    this.random = self.engine.random.stream(`${self.id}/latency`);
    const names = self.engine.random.stream(`${self.id}/names`);
    // The provisioner's identity consists of the driver, its pod and a random number.
    for (const { name } of drivers)
      this.recorders.set(
        name,
        new EventRecorder(this.client, `${name}_csi-controller-0_${names.uint32().toString(16).padStart(8, '0')}`),
      );
  }

  recorder(driver: string): EventRecorder {
    return this.recorders.get(driver)!;
  }

  /** Returns a random duration in the given range for a storage operation. */
  takes([least, greatest]: readonly [number, number]): number {
    return greatest > least ? this.random.between(least, greatest) : least;
  }

  queue(name: string, sync: (key: string) => Process<string | void>): Workqueue {
    const queue = new Workqueue(this.self, name, { baseDelayUs: RETRY.baseUs, maxDelayUs: RETRY.maxUs });
    runWorkers(this.self, queue, WORKERS, sync);
    return queue;
  }
}

export const wantedBytes = (claim: ClaimObject): number => value(claim.spec?.resources?.requests?.storage);
