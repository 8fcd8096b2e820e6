import type { FileAttributes } from './programs.ts';

/** A container runtime's call to an image registry. */
export type RegistryCall =
  | { readonly method: 'manifest'; readonly image: string }
  | { readonly method: 'layers'; readonly image: string }
  | { readonly method: 'blob'; readonly digest: string }
  /** Returns a boolean, or why pushing isn't allowed. */
  | { readonly method: 'has-blob'; readonly digest: string; readonly image: string }
  | { readonly method: 'push-blob'; readonly digest: string; readonly sizeBytes: number }
  | { readonly method: 'push-manifest'; readonly image: string; readonly manifest: ImageManifest };

/** The configuration of an image that a user built on top of a built-in one. */
export interface ImageConfig {
  /** The base image's full name. This image's programs behave like the base's. */
  readonly base: string;
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  /** The last `WORKDIR`. */
  readonly workingDir?: string;
  /** The files that the build added, by path. An empty directory's path ends in a slash. */
  readonly files: ReadonlyMap<string, string>;
  /** The owners and modes that the build set. */
  readonly owners?: ReadonlyMap<string, FileAttributes>;
}

export interface ImageManifest {
  readonly digest: string;
  readonly sizeBytes: number;
  readonly layers: readonly { readonly digest: string; readonly sizeBytes: number }[];
  /** The image's user, as a number or a name. Defaults to root. */
  readonly user?: string;
  /** Set if root is only a guess, because the registry doesn't list the image. */
  readonly isUserGuessed?: true;
  /** Absent for images in the built-in catalog. */
  readonly config?: ImageConfig;
}

export interface RegistryError {
  /** `not found`, `no such host`, … */
  readonly error: string;
  /** True if the registry responded that the image doesn't exist, and false if it was unreachable. */
  readonly notFound: boolean;
}
