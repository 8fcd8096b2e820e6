import { normalize } from '../../apimachinery/image-name.ts';
import type { ImageManifest } from '../../contracts/registry.ts';

/** The images and the build cache on the user's machine. */
export class ImageStore {
  readonly images = new Map<string, ImageManifest>();
  /** The digests of the layers that are stored locally. */
  readonly layers = new Set<string>();
  /** The build cache, keyed by the parent layer, the instruction and the files that it copied. */
  readonly cache = new Map<string, Layer>();

  /** The images that were saved to an archive, by the path of their configuration in it. */
  readonly saved = new Map<string, ImageManifest>();
  private readonly own: Set<string>;

  /** `own` collects the repositories that the user has built or tagged images for: `docker.io/acme/shop`. */
  constructor(own: Set<string>) {
    this.own = own;
  }

  /** Stores an image that was built or tagged locally. */
  make(name: string, manifest: ImageManifest): void {
    this.claim(name);
    this.keep(name, manifest);
  }

  /** The full name that an image is stored under. A name without a registry also finds Podman's `localhost/NAME`. */
  resolve(name: string): string {
    const whole = normalize(name);
    const local = whole.replace(/^docker\.io\/(library\/)?/, 'localhost/');
    return !this.images.has(whole) && this.images.has(local) ? local : whole;
  }

  /** Records that the image's repository is the user's own. */
  claim(name: string): void {
    this.own.add(name.slice(0, name.lastIndexOf(':')));
  }

  keep(name: string, manifest: ImageManifest): void {
    this.images.set(name, manifest);
    for (const { digest } of manifest.layers) this.layers.add(digest);
  }
}

export interface Layer {
  readonly digest: string;
  readonly sizeBytes: number;
}
