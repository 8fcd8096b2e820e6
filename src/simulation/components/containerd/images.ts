import { normalize, repositoryOf } from '../../apimachinery/image-name.ts';
import type { CriError, Image } from '../../contracts/cri.ts';
import type { ImageManifest, RegistryCall, RegistryError } from '../../contracts/registry.ts';
import { Future, isNetworkFailure, type NetworkFailure, type Process, RandomStream } from '../../engine/index.ts';
import { IdSource } from './ids.ts';
import type { PullInspection } from '../../../protocol/insides/container-runtime.ts';
import { HOLLOW_IMAGE_BYTES, PULL_BYTES_PER_SECOND, UNPACK_BYTES_PER_SECOND } from './options.ts';
import type { Runtime } from './runtime.ts';
import type { StoredImage } from './store.ts';
import type { ContainerRole } from '../../contracts/image-overrides.ts';

interface Pull {
  readonly image: string;
  readonly startedAtUs: number;
  readonly done: Future<Image | CriError>;
  totalBytes: number;
  /** The total size of the completed layers. */
  bytes: number;
  /** When the current layer's download started. */
  layerSinceUs: number;
  layerBytes: number;
  layers: ImageManifest['layers'];
}

/**
 * The image store and its pulls. Source: containerd v1.7 pkg/cri/server/image_pull.go, in behavior.
 * Differs: image layers are pulled one at a time.
 */
export class Images {
  private readonly pulls = new Map<string, Pull>();
  private readonly runtime: Runtime;

  constructor(runtime: Runtime) {
    this.runtime = runtime;
  }

  /** A hollow runtime doesn't normalize image names. */
  private nameOf(image: string): string {
    return this.runtime.options.instant ? image : normalize(image);
  }

  find(image: string, role: ContainerRole = { image }): StoredImage | undefined {
    const { options, flavour, store } = this.runtime;
    const name = this.nameOf(image);
    const override = options.imageOverride?.(role);
    if (!override) return store.images.get(name);
    // It isn't stored, so nothing remains when it's turned off. Its user isn't root, which `runAsNonRoot` requires.
    const id = flavour.imageId(repositoryOf(name), override.digest);
    return { id, repoTags: [name], sizeBytes: 0, layers: [], user: '65532', override };
  }

  list(): readonly Image[] {
    return [...this.runtime.store.images.values()];
  }

  remove(image: string): void {
    this.runtime.store.removeImage(this.nameOf(image));
    this.runtime.self.touch();
  }

  /** Pulls an image, or waits for a pull that's already in progress. */
  *pull(image: string): Process<Image | CriError> {
    const name = this.nameOf(image);
    if (this.runtime.options.instant) return this.keep(name, hollowManifest(name));
    const running = this.pulls.get(name);
    if (running) return yield* running.done.wait();
    const pull: Pull = {
      image: name,
      startedAtUs: this.runtime.nowUs,
      done: new Future(),
      totalBytes: 0,
      bytes: 0,
      layerSinceUs: 0,
      layerBytes: 0,
      layers: [],
    };
    this.pulls.set(name, pull);
    this.runtime.self.touch();
    const result = yield* this.fetch(pull);
    this.pulls.delete(name);
    pull.done.resolve(result);
    this.runtime.self.touch();
    return result;
  }

  /** Returns the pulls in progress, with the bytes downloaded so far. */
  inspectPulls(): PullInspection[] {
    return [...this.pulls.values()].map((pull) => {
      const underWay = Math.floor(((this.runtime.nowUs - pull.layerSinceUs) * PULL_BYTES_PER_SECOND) / 1_000_000);
      const arrived = pull.bytes + (underWay < pull.layerBytes ? underWay : pull.layerBytes);
      const layers = pull.layers.map(({ digest, sizeBytes }) => ({
        sizeBytes,
        isPresent: this.runtime.store.layers.has(digest),
      }));
      return { image: pull.image, bytes: arrived, totalBytes: pull.totalBytes, startedAtUs: pull.startedAtUs, layers };
    });
  }

  private *fetch(pull: Pull): Process<Image | CriError> {
    const manifest = yield* this.ask<ImageManifest | RegistryError>(
      { method: 'manifest', image: pull.image },
      `HEAD manifest ${shortName(pull.image)}`,
      pull.image,
    );
    if (isNetworkFailure(manifest))
      return this.runtime.flavour.pullFailure(
        pull.image,
        `failed to do request: Head "https://${pull.image}": dial tcp: ${manifest.reason}`,
        false,
      );
    if ('error' in manifest) return this.runtime.flavour.pullFailure(pull.image, manifest.error, manifest.notFound);
    const missing = manifest.layers.filter((layer) => !this.runtime.store.layers.has(layer.digest));
    for (const layer of missing) pull.totalBytes += layer.sizeBytes;
    pull.layers = manifest.layers;
    this.runtime.self.touch();
    for (const layer of missing) {
      const failure = yield* this.fetchLayer(pull, layer);
      if (failure) return failure;
    }
    yield Math.floor((pull.totalBytes * 1_000_000) / UNPACK_BYTES_PER_SECOND);
    this.runtime.self.why('containerd.pulled', `images/${pull.image}`, {
      image: pull.image,
      bytes: pull.totalBytes,
      seconds: Math.round((this.runtime.nowUs - pull.startedAtUs) / 1_000_000),
    });
    return this.keep(pull.image, manifest);
  }

  private *fetchLayer(pull: Pull, layer: { digest: string; sizeBytes: number }): Process<CriError | undefined> {
    const { digest, sizeBytes } = layer;
    const { disk } = this.runtime.store;
    const reply = yield* this.ask<unknown>({ method: 'blob', digest }, `GET blob ${digest.slice(7, 19)}`, pull.image);
    if (isNetworkFailure(reply))
      return {
        error: `failed to pull and unpack image "${pull.image}": failed to copy: httpReadSeeker: failed open: failed to do request: ${reply.reason}`,
      };
    pull.layerSinceUs = this.runtime.nowUs;
    pull.layerBytes = sizeBytes;
    yield Math.floor((sizeBytes * 1_000_000) / PULL_BYTES_PER_SECOND);
    pull.bytes += sizeBytes;
    pull.layerBytes = 0;
    if (sizeBytes > disk.availableBytes)
      return {
        error: `failed to pull and unpack image "${pull.image}": failed to copy: write /var/lib/containerd/io.containerd.content.v1.content/ingest/${digest.slice(7)}/data: no space left on device`,
      };
    this.runtime.store.addLayer(digest, sizeBytes);
    this.runtime.self.touch();
    return undefined;
  }

  private *ask<T>(body: RegistryCall, method: string, image: string): Process<T | NetworkFailure> {
    const { self, options } = this.runtime;
    return yield* self.engine.network.call<T>(self, options.registry(), 'registry', method, body, {
      about: `images/${image}`,
    });
  }

  private keep(name: string, manifest: ImageManifest): Image {
    const known = this.runtime.store.images.get(name);
    if (known?.id.endsWith(manifest.digest)) return known;
    const image: StoredImage = {
      id: this.runtime.flavour.imageId(repositoryOf(name), manifest.digest),
      repoTags: [name],
      sizeBytes: manifest.sizeBytes,
      layers: manifest.layers.map(({ digest }) => digest),
      ...(manifest.user === undefined ? {} : { user: manifest.user }),
      ...(manifest.isUserGuessed && !this.runtime.options.leniency?.omitsServerNotes && { isUserGuessed: true }),
      ...(manifest.config ? { config: manifest.config } : {}),
    };
    this.runtime.store.images.set(name, image);
    this.runtime.self.touch();
    return image;
  }
}

function hollowManifest(name: string): ImageManifest {
  const stream = new RandomStream(name);
  const ids = new IdSource(() => (bound) => stream.int(bound));
  return { digest: `sha256:${ids.next('')}`, sizeBytes: HOLLOW_IMAGE_BYTES, layers: [] };
}
const shortName = (image: string): string => image.replace(/^docker\.io\/(library\/)?/, '');
