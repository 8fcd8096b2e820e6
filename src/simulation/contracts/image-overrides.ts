import type { HttpAnswer, HttpRequest, ProgramDescription, ProgramIo, ProgramWait } from './programs.ts';

/** What decides which override and extension a container gets. */
export interface ContainerRole {
  /** In any of its spellings. */
  readonly image: string;
  /** `namespace/name` of the pod's Deployment, CronJob or other controller, or else of the pod. */
  readonly workload?: string | undefined;
  /** Whether it's the first of the pod's `containers`. */
  readonly isMain?: boolean | undefined;
}

/** A program that runs in place of an image. Every node has it without a pull. */
export interface ImageOverride {
  readonly digest: string;
  readonly program: ProgramDescription;
  /** A container is restarted when this changes. */
  readonly variant: string;
}

/** The result may change while the cluster runs. */
export type FindImageOverride = (role: ContainerRole) => ImageOverride | undefined;

type Waiting<T> = Generator<ProgramWait, T, unknown>;

/** Work that a container does in addition to its program. It can be replaced while the container runs. */
export interface ProgramExtension {
  /** Plain data that observers can read. Two extensions with equal settings are the same. */
  readonly settings: object;
  /** Runs before the program. An exit code ends the container instead. */
  readonly prepare: (io: ProgramIo) => Waiting<number | undefined>;
  readonly attach: (io: ProgramIo, program: ProgramDescription) => AttachedExtension;
}

/** An extension's state in one container. */
export interface AttachedExtension {
  /** Replaces the program's CPU time per request. */
  readonly requestCpuUs: number | undefined;
  /** These run until the container exits or the extension is replaced. */
  readonly tasks: readonly Waiting<void>[];
  /**
   * Runs before the program sees an HTTP request that isn't a probe. A response replaces the program's. `queue` charges
   * the request's CPU time and returns the µs until it's done, or undefined if it would wait too long for its turn.
   */
  intercept(request: HttpRequest, queue: (maxWaitUs: number) => number | undefined): Waiting<HttpAnswer | undefined>;
}

/** The result may change while the cluster runs. */
export type FindProgramExtension = (role: ContainerRole) => ProgramExtension | undefined;
