import type { Session } from '../../session.ts';
import type { Resource } from './resource.ts';

/** The files that a build reads, and where its warnings go. */
export type Workspace = Pick<Session, 'err'> &
  Partial<Pick<Session, 'leniency'>> & {
    readonly context: Pick<Session['context'], 'readFile' | 'listFiles' | 'absolutePath' | 'onNote'>;
    /** A kustomization may name files outside its folder. */
    readonly allowsAnyFile?: boolean;
    /** If set, it's told about each field that isn't simulated, and the build continues without the field. */
    readonly onIgnored?: (file: string, field: string) => void;
  };

/** The inputs of a ConfigMap or Secret generator. */
export interface Generator {
  readonly name: string;
  readonly namespace?: string;
  readonly literals?: readonly string[];
  readonly files?: readonly string[];
  readonly envs?: readonly string[];
  readonly env?: string;
  readonly behavior?: string;
  readonly type?: string;
  readonly options?: GeneratorOptions;
}

export interface GeneratorOptions {
  readonly disableNameSuffixHash?: boolean;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly immutable?: boolean;
}

export interface Target {
  readonly group?: string;
  readonly version?: string;
  readonly kind?: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly annotationSelector?: string;
}

export interface FieldOptions {
  readonly delimiter?: string;
  readonly index?: number;
  readonly create?: boolean;
}

export interface ReplacementTarget {
  readonly select?: Target;
  readonly reject?: readonly Target[];
  readonly fieldPaths?: readonly string[];
  readonly options?: FieldOptions;
}

export interface Replacement {
  readonly path?: string;
  readonly source?: Target & { readonly fieldPath?: string; readonly options?: FieldOptions };
  readonly targets?: readonly ReplacementTarget[];
}

export interface Patch {
  readonly path?: string;
  readonly patch?: string;
  readonly target?: Target;
}

export interface Image {
  readonly name: string;
  readonly newName?: string;
  readonly newTag?: string;
  readonly digest?: string;
}

export interface Labels {
  readonly pairs: Readonly<Record<string, string>>;
  readonly includeSelectors?: boolean;
  readonly includeTemplates?: boolean;
}

/** The fields that support.ts declares as implemented. */
export interface Kustomization {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly replacements?: readonly Replacement[];
  readonly sortOptions?: { readonly order?: string };
  readonly imageTags?: readonly Image[];
  readonly resources?: readonly string[];
  readonly bases?: readonly string[];
  readonly components?: readonly string[];
  readonly namePrefix?: string;
  readonly nameSuffix?: string;
  readonly namespace?: string;
  readonly commonLabels?: Readonly<Record<string, string>>;
  readonly commonAnnotations?: Readonly<Record<string, string>>;
  readonly labels?: readonly Labels[];
  readonly images?: readonly Image[];
  readonly replicas?: readonly { readonly name: string; readonly count: number }[];
  readonly configMapGenerator?: readonly Generator[];
  readonly secretGenerator?: readonly Generator[];
  readonly generatorOptions?: GeneratorOptions;
  readonly patches?: readonly Patch[];
  readonly patchesStrategicMerge?: readonly string[];
  readonly patchesJson6902?: readonly Patch[];
}

/** The deprecated kustomize fields and their replacements. */
export const deprecated: readonly (readonly [keyof Kustomization, string])[] = [
  ['bases', 'resources'],
  ['commonLabels', 'labels'],
  ['imageTags', 'images'],
  ['patchesJson6902', 'patches'],
  ['patchesStrategicMerge', 'patches'],
];

/** One step of a build. It applies a part of the kustomization in `folder` to the resources. */
export type Transformer = (
  session: Workspace,
  folder: string,
  plan: Kustomization,
  resources: readonly Resource[],
) => readonly Resource[];
