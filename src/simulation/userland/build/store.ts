import type { ImageManifest } from '../../contracts/registry.ts';

/** The images of the users' machine, and the layers of builds by what they were made of. */
export class ImageStore {
  readonly images = new Map<string, ImageManifest>();
  /** Digests that are here. */
  readonly layers = new Set<string>();
  /** Layers by their cause: the layer below and the instruction, with the files that it copied. */
  readonly cache = new Map<string, Layer>();

  private readonly own: Set<string>;

  /** `own` hears under which repositories somebody has made images here: `docker.io/acme/shop`. */
  constructor(own: Set<string>) {
    this.own = own;
  }

  /** Keeps an image that was built or named here. */
  make(name: string, manifest: ImageManifest): void {
    this.claim(name);
    this.keep(name, manifest);
  }

  /** The full name that an image is stored under. A name without a registry also finds Podman's `localhost/NAME`. */
  resolve(name: string): string {
    const whole = wholeName(name);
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

/** A short image name as registries know it: `you/shop` → `docker.io/you/shop:latest`. */
export function wholeName(image: string): string {
  const slash = image.indexOf('/');
  const first = slash < 0 ? '' : image.slice(0, slash);
  const hasHost = first.includes('.') || first.includes(':') || first === 'localhost';
  const path = hasHost ? image : `docker.io/${slash < 0 ? 'library/' : ''}${image}`;
  return path.includes('@') || path.lastIndexOf(':') > path.lastIndexOf('/') ? path : `${path}:latest`;
}
