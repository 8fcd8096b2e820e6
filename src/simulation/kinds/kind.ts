import type { ErrorList, Path } from '../apimachinery/field.ts';
import type { MapType } from '../apimachinery/managed-fields/merge-type.ts';
import type { KubeObject } from '../apimachinery/meta.ts';
import type { Feature, Release } from '../versions/index.ts';
import type { JsonSchema } from './apiextensions/structural/schema.ts';

/** The clock and random source available to a strategy. */
export interface StrategyContext {
  /** Virtual time in microseconds since the start. */
  readonly nowUs: number;
  /** Returns a random integer in [0, bound). */
  readonly randomInt: (bound: number) => number;
  readonly release?: Release;
}

export interface GracefulDeletion {
  /** Seconds until the object is removed. 0 deletes it immediately. */
  readonly gracePeriodSeconds: number;
}

/** A column of `kubectl get`. Priority 0 is always printed, 1 only with `-o wide`. */
export interface PrinterColumn {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'date' | 'boolean' | 'number';
  readonly format?: string;
  readonly description: string;
  readonly priority: number;
}

/** Table columns of a kind and the cells of one object, aligned with them. */
export interface Printer<T extends KubeObject = KubeObject> {
  readonly columns: readonly PrinterColumn[];
  /**
   * Returns null for a missing value, which prints as an empty cell. Without `nowUs`, ages are placeholders that the
   * reader resolves later; see `ageOf`.
   */
  row(object: T, nowUs?: number): (string | number | boolean | null)[];
}

/**
 * The kind-specific hooks that kube-apiserver's generic store calls. All functions are pure: they take frozen objects
 * and return the same object if nothing changes. `release` is the API server's, and v1.32 if it's absent.
 * Source: kubernetes v1.32 pkg/registry/<group>/<kind>/strategy.go.
 */
export interface Strategy<T extends KubeObject = KubeObject> {
  /** Clears what clients may not set, such as status, and sets generation. */
  prepareForCreate(object: T, context: StrategyContext): T;
  validate(object: T, release?: Release): ErrorList;
  /** Warnings for the Warning header. */
  warningsOnCreate?(object: T, release?: Release): string[];
  warningsOnUpdate?(object: T, old: T, release?: Release): string[];
  /** Keeps status and bumps generation when the spec changed. */
  prepareForUpdate(object: T, old: T, context: StrategyContext): T;
  validateUpdate(object: T, old: T, release?: Release): ErrorList;
  /** For the status subresource: keeps everything but status (and metadata that may change with it). */
  prepareForStatusUpdate?(object: T, old: T, context: StrategyContext): T;
  validateStatusUpdate?(object: T, old: T): ErrorList;
  /** If undefined, objects are deleted immediately. `requested` is the client's gracePeriodSeconds. */
  checkGracefulDelete?(object: T, requested: number | undefined): GracefulDeletion;
  /** The propagation policy for a delete that doesn't specify one. It decides which finalizers the delete adds. */
  defaultGarbageCollectionPolicy?: 'orphan' | 'background';
  /** Fields for field selectors besides metadata.name and metadata.namespace. */
  selectableFields?(object: T): Readonly<Record<string, string>>;
  /** Whether updating a missing object creates it (Lease, Event, …). */
  readonly allowCreateOnUpdate?: boolean;
  /** Update without resourceVersion is allowed. Default true. */
  readonly allowUnconditionalUpdate?: boolean;
  /** Strategies for other subresources, by name. They need `rareValidationModule`. */
  readonly parts?: Readonly<Record<string, () => PartStrategy<T>>>;
}

/** The strategy of a subresource that changes fields which an ordinary update can't. */
export type PartStrategy<T extends KubeObject = KubeObject> = Pick<Strategy<T>, 'prepareForUpdate' | 'validateUpdate'>;

/**
 * An API kind: its names, version, strategy and columns. Each kind has one file or folder, and one line in
 * `registry.ts`.
 */
export interface Kind<T extends KubeObject = KubeObject> {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  /** The kind of its lists. Defaults to the kind followed by `List`. */
  readonly listKind?: string;
  /** Plural, as in the URL. */
  readonly resource: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  /** Subresources such as `status`, `scale`, `binding`, `eviction`, `log`, `exec`. */
  readonly subresources: readonly string[];
  /** The feature that a subresource needs, for those that not every release serves. */
  readonly subresourceFeatures?: Readonly<Record<string, Feature>>;
  /** Where etcd keeps it: `/registry/<etcdPrefix>/<namespace>/<name>`; `minions` for nodes, `services/specs` for services. */
  readonly etcdPrefix: string;
  /** Applies the version's defaults. Returns the same object if there is nothing to add. */
  default(object: T, release?: Release): T;
  readonly strategy: Strategy<T>;
  readonly printer: Printer<T>;
  /** Seconds until an object of this kind expires, or undefined. */
  ttlSeconds?(object: T): number | undefined;
  /** How server-side apply merges objects of a kind without a built-in schema. */
  readonly mergeType?: MapType;
  /** For spec.replicas of the scale subresource. */
  readonly scale?: { selector(object: T): string; readonly paths?: ScalePaths };
  /** For a custom resource, the CRD's schema, which is used to prune, default and merge its objects. */
  readonly schema?: JsonSchema;
  /** For a deprecated version, the warning that is sent with every response. */
  readonly deprecationWarning?: string;
  /** Returns what an API server of this release serves differently. */
  inRelease?(release: Release, printer: Printer<T>): Partial<Pick<Kind<T>, 'printer' | 'deprecationWarning'>>;
}

/** The field paths in a custom resource that back its scale subresource. */
export interface ScalePaths {
  readonly spec: readonly string[];
  readonly status: readonly string[];
  /** The spec path as written in the CRD: `.spec.replicas`. */
  readonly specText: string;
}

/** Returns the subresources of a kind that a release serves. */
export const servedSubresources = ({ subresources, subresourceFeatures: needs }: Kind, release: Release) =>
  needs ? subresources.filter((name) => !needs[name] || release.has(needs[name])) : subresources;

export type { ErrorList, Path };
