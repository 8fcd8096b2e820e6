import { type Container, type Image, type ImageFsInfo, isCriError } from '../../../contracts/cri.ts';
import type { Process } from '../../../engine/index.ts';
import { type KubeletContext, KubeletComponent } from '../context.ts';
import type { ImageUse } from './manager.ts';

const MIN_AGE_US = 120_000_000;
/** `imageGCHighThresholdPercent` and `imageGCLowThresholdPercent`. */
const HIGH_PERCENT = 85;
const LOW_PERCENT = 80;

/**
 * Removes unused images, least recently used first. Source: kubernetes v1.32 pkg/kubelet/images/image_gc_manager.go.
 * Differs: an image's age is counted from its pull, not from the next scan up to five minutes later.
 */
export class ImageCollector extends KubeletComponent {
  private hasFailed = false;
  private readonly uses: Map<string, ImageUse>;

  constructor(context: KubeletContext, uses: Map<string, ImageUse>) {
    super(context);
    this.uses = uses;
  }

  /** Returns the images that no container uses, in removal order. */
  private *unused(): Process<readonly Image[]> {
    const { cri } = this.context;
    const images = yield* cri.call<readonly Image[]>({ method: 'ListImages' });
    const containers = yield* cri.call<readonly Container[]>({ method: 'ListContainers' });
    if (isCriError(images) || isCriError(containers)) return [];
    const used = new Set(containers.map(({ imageId }) => imageId));
    return images.filter(({ id }) => !used.has(id)).toSorted((a, b) => this.lastUs(a) - this.lastUs(b));
  }

  /** Frees space if disk usage is above the high threshold. Returns true if there is now enough. */
  *collect(): Process<boolean> {
    const unused = yield* this.unused();
    const disk = yield* this.context.cri.call<ImageFsInfo>({ method: 'ImageFsInfo' });
    if (isCriError(disk)) return false;
    const { capacityBytes: capacity, usedBytes } = disk;
    const available = capacity > usedBytes ? capacity - usedBytes : 0;
    const percent = 100 - Math.floor((available * 100) / capacity);
    if (percent < HIGH_PERCENT) return true;
    const wanted = Math.floor((capacity * (100 - LOW_PERCENT)) / 100) - available;
    const freed = yield* this.free(unused, wanted);
    if (freed >= wanted) this.hasFailed = false;
    else
      this.fail(
        this.context.self.release.has('ExplainsFullImageDisk')
          ? `Insufficient free disk space on the node's image filesystem (${percent}% of ${(capacity / (1 << 30)).toFixed(1)} GiB used). Failed to free sufficient space by deleting unused images (freed ${freed} bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or other data.`
          : `Failed to garbage collect required amount of images. Attempted to free ${wanted} bytes, but only found ${freed} bytes eligible to free.`,
        percent,
      );
    return freed >= wanted;
  }

  private lastUs({ id }: Image): number {
    return this.uses.get(id)?.lastUs ?? -1;
  }

  /** Removes all unused images, regardless of free space. */
  *deleteUnused(): Process<void> {
    yield* this.free(yield* this.unused(), Infinity);
  }

  private *free(unused: readonly Image[], wanted: number): Process<number> {
    const { context } = this;
    let freed = 0;
    for (const { id, repoTags, sizeBytes } of unused) {
      if (freed >= wanted) break;
      if (context.nowUs - (this.uses.get(id)?.knownUs ?? context.startedUs) < MIN_AGE_US) continue;
      yield* context.cri.call<null>({ method: 'RemoveImage', image: repoTags[0] ?? id }, `images/${repoTags[0]}`);
      context.self.why('kubelet.removed-image', `images/${repoTags[0]}`, {
        image: repoTags[0] ?? id,
        bytes: sizeBytes,
      });
      this.uses.delete(id);
      freed += sizeBytes;
    }
    return freed;
  }

  /**
   * One failure may be transient, so ImageGCFailed is recorded only on the second in a row. Source:
   * pkg/kubelet/kubelet.go, StartGarbageCollection.
   */
  private fail(message: string, percent: number): void {
    const { nodeName } = this.context.options;
    const about = { kind: 'Node', name: nodeName, uid: nodeName };
    this.context.recorder.eventAbout(about, 'Warning', 'FreeDiskSpaceFailed', message);
    if (this.hasFailed) this.context.recorder.eventAbout(about, 'Warning', 'ImageGCFailed', message);
    this.hasFailed = true;
    this.context.self.why('kubelet.disk-stays-full', `nodes/${nodeName}`, { percent });
  }
}
