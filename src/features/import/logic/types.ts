import type { Assumption, Fix, Mistake, Side } from '../../../diagnosis/model.ts';
import type { FieldPath } from '../../../diagnosis/spec/references.ts';
import type { ImportProblem, ObjectName } from '../../../protocol/commands/import.ts';
import type { ImageProblem } from '../../../diagnosis/signs/images.ts';
import type { Behavior } from '../../../protocol/behaviors/behavior.ts';
import type { KubernetesVersion } from '../../../protocol/index.ts';
import type { SessionFile } from '../../../protocol/sessions/session-file.ts';
import type { TextProblem } from '../../../protocol/text/text-problem.ts';

export { DEFAULT_STARTUP_SECONDS } from '../../../protocol/behaviors/stand-in.ts';
export type { FieldPath, ImportProblem, ObjectName };

/** The largest input that an import accepts: all files together, in characters, and the nodes and pods in them. */
export const IMPORT_LIMITS = { characters: 40_000_000, nodes: 100, pods: 2_000 } as const;

/** Real programs, probes and calls would make a larger import slow to open. */
export const MAX_APP_PODS = 200;

/** The name of an import's topology. */
export const IMPORTED_CLUSTER = 'Imported cluster';

/** The annotation that lists the volumes that became emptyDirs, as `NAME=TYPE` with commas between them. */
export const REPLACED_VOLUMES = 'kubeglass.dev/replaced-volumes';

export interface ImportFile {
  /** The path within the chosen folder, or a name such as `stdin`. */
  readonly path: string;
  readonly text: string;
  /** The file isn't clean text. That's an error only if it's used as a manifest. */
  readonly problem?: TextProblem;
  /** The user asked for this file, so it's imported even beside a kustomization that doesn't list it. */
  readonly isChosen?: boolean;
  /** The user named only its folder, so it may be no manifest at all, such as `package.json`. */
  readonly isInFolder?: boolean;
}

/** The fields that show a manifest even if their case is wrong, or if its first lines are missing. */
const SIGNS_OF_OBJECTS = [
  [/\b(apiVersion|kind)["']?\s*:/],
  [/\bapiversion\b/i, /\bkind\b/i, /\bmetadata\b/i],
  [/^metadata:/m, /^(spec|data|stringData):/m],
];

/** Whether a text seems meant to contain Kubernetes objects, even if it's invalid or was read in the wrong encoding. */
export function mentionsObjects(text: string): boolean {
  const letters = text.replaceAll('\0', '');
  return SIGNS_OF_OBJECTS.some((signs) => signs.every((sign) => sign.test(letters)));
}

/** Whether a path is that of a chart's or a kustomization's output. */
export const isRendered = (path: string): boolean => path.endsWith(' (output)');

/** Equal worker nodes, spread over the zones in turn. */
export interface ClusterShape {
  readonly nodes: number;
  readonly zones: number;
  readonly cpu: string;
  readonly memory: string;
}

export const DEFAULT_SHAPE: ClusterShape = { nodes: 3, zones: 3, cpu: '4', memory: '8Gi' };

export interface ImportOptions {
  /** Default: the nodes in the files, or `DEFAULT_SHAPE` if there are none. */
  readonly shape?: ClusterShape;
  /**
   * Whether manifests run as an app: with the programs of known images, DNS, guessed calls and users. `standIns` then
   * applies only to a dump, or to more than `MAX_APP_PODS` pods. Default: false.
   */
  readonly runsApp?: boolean;
  /** Whether mistakes in manifests are rejected or left to fail, as they always are with `runsApp`. Not for a dump. */
  readonly asWritten?: boolean;
  /** With `asWritten`, the entries of the summary's `added` to run without. */
  readonly without?: readonly ObjectName[];
  /** Whether copies of Secret values are looked for in every field, as they always are with `asWritten`. */
  readonly hidesAllCopies?: boolean;
  /** With `runsApp`, known images that run as stand-ins anyway. */
  readonly chosenStandIns?: readonly string[];
  /** The behaviors that the user saved in earlier runs, the latest last. Only those of the files' workloads apply. */
  readonly behaviors?: readonly Behavior[];
  /** Whether the images run as stand-ins. Default: true. */
  readonly standIns?: boolean;
  /** How long a stand-in takes to pass its probes. Default: `DEFAULT_STARTUP_SECONDS`. */
  readonly startupSeconds?: number;
  /** The folder of the kustomization to build, if the files have several. Default: the first of `kustomizations`. */
  readonly kustomization?: string;
  /** Whether to import the manifests that no kustomization lists, beside the one that is built. Default: false. */
  readonly otherFiles?: boolean;
}

/**
 * Something that Kubeglass can't simulate, and what `detail` holds for it:
 *
 * - `operator`: a custom resource, or a pod that one owns (`detail` is the owner's kind). No operator runs.
 * - `webhook`: an admission webhook or an aggregated API, which is left out.
 * - `newer-field`: a field or value that needs a later Kubernetes version. It's removed; `detail` is its path.
 * - `unknown-field`: any other field that the cluster's version doesn't have. It's removed; `detail` is its path.
 * - `unknown-kind`: a kind that is neither built in nor defined in the files. It's left out.
 * - `no-effect`: an object of a kind that is stored but not simulated, such as a ResourceClaim.
 * - `volume`: a volume whose driver isn't simulated (`detail`). A simulated volume replaces it.
 * - `volume-guessed`: a claim whose PersistentVolume isn't in the files. It's assumed to be a disk in its pod's zone.
 * - `scheduler`: pods for another scheduler (`detail`). The default scheduler places them.
 * - `not-running`: a pod or Job that has finished or is being deleted, or a Helm test. It's left out.
 * - `node-not-ready`: a node that was NotReady or under pressure. It's imported as a cordoned node.
 * - `pod-not-ready`: a pod that wasn't Ready in the dump. It stays that way, but its replacement becomes Ready.
 *   `detail` is `replaced` if the copy lacks its node, so that only the replacement runs.
 * - `readiness-gate`: a readiness gate (`detail`) whose controller doesn't run. It's removed.
 */
export type LimitationCode =
  | 'operator'
  | 'webhook'
  | 'newer-field'
  | 'unknown-field'
  | 'unknown-kind'
  | 'no-effect'
  | 'volume'
  | 'scheduler'
  | 'not-running'
  | 'node-not-ready'
  | 'pod-not-ready'
  | 'readiness-gate'
  | 'volume-guessed';

export interface Limitation {
  readonly code: LimitationCode;
  readonly object: ObjectName;
  readonly detail?: string;
  /** Set for a custom resource with a pod template, such as an Argo Rollout. */
  readonly hasPods?: true;
}

/**
 * `publisher`: only the last part of its name is that of a known image. `tag`: the registry doesn't have its tag.
 * `unsupported`: the container uses a setting or a tool that its simulation lacks.
 */
export type StandInReason = 'unknown' | 'publisher' | 'tag' | 'unsupported' | 'chosen';

export interface GuessedCall {
  /** The caller, as `namespace/name`. */
  readonly workload: string;
  /** `HOST:PORT`. */
  readonly address: string;
  /** A variable's name, a file's name or `args`. */
  readonly source: string;
}

/** Where users send requests. For an Ingress or a route, `service` is its controller's. */
export interface Entrance {
  readonly object: ObjectName;
  readonly service: string;
  readonly port: number;
  readonly host?: string;
  readonly path: string;
}

/** Which simulated controller serves an object, or what was changed so that it can. */
export interface Adaptation {
  readonly code: 'ingress' | 'ingress-class' | 'gateway' | 'plain-http' | 'node-port';
  readonly object: ObjectName;
  readonly detail?: string;
}

export interface AppReview {
  /** The workloads that no request or call goes to, as `namespace/name`. */
  readonly untested: readonly string[];
  /** Whether there are several workloads and none makes a call. */
  readonly lacksCalls: boolean;
}

export interface AppSummary {
  /** The mistakes that the running app can't show, because its Secret values are replaced. */
  readonly secretMistakes?: readonly Mistake[];
  /** The images that run their simulated programs. */
  readonly simulated: readonly string[];
  readonly standIns: readonly {
    readonly image: string;
    readonly reason: StandInReason;
    /** If its simulation failed in a first trial: with which message, or at which server that made its answers up. */
    readonly detail?: string;
    readonly server?: string;
  }[];
  readonly calls: readonly GuessedCall[];
  readonly entrances: readonly Entrance[];
  readonly adaptations: readonly Adaptation[];
}

export type PasteCode = 'fence' | 'heredoc' | 'indented' | 'dash' | 'array';

/** What to do about a rejection. `detail` is the right name, parent or version, and never one of the file's values. */
export interface Hint {
  readonly code:
    | 'spelling'
    | 'deeper'
    | 'shallower'
    | 'elsewhere'
    | 'unknown'
    | 'quote'
    | 'number'
    | 'boolean'
    | 'list'
    | 'map'
    | 'single'
    | 'base64'
    | 'quantity'
    | 'version'
    | 'versionAndSelector'
    | 'kind'
    | 'separator'
    | 'typographic'
    | PasteCode;
  readonly detail?: string;
}

/** A problem, with the field that it's about if the files run as written. One object can have several. */
export interface Rejection extends ImportProblem {
  readonly field?: FieldPath;
  readonly hint?: Hint;
  /** What the field disagrees with. */
  readonly other?: Side | undefined;
  readonly fixes?: readonly Fix[];
}

export interface UserFilesSummary {
  /** Those that the API server accepts, and that the running cluster can't show. */
  readonly mistakes: readonly Mistake[];
  /** What the files were meant to create, in documents that were rejected or can't be read. */
  readonly rejected: readonly ObjectName[];
  /** What would have been added without the option `without`. */
  readonly omitted: readonly ObjectName[];
  /** The Services that select only the pods of rejected workloads, as `namespace/name`. */
  readonly orphans: readonly string[];
  /** Valid fields that depend on the real cluster, and are left out. */
  readonly ignored: readonly { readonly object: ObjectName; readonly field: string }[];
}

/** Why a run can't show that the files work. For `noResponse`, the objects are those that users sent requests to. */
export interface Doubt {
  readonly reason: 'nothingRan' | 'notSimulated' | 'replaced' | 'notReady' | 'noResponse';
  readonly objects: readonly ObjectName[];
}

export interface Verdict {
  readonly result: 'passed' | 'failed' | 'couldNotTell';
  readonly doubts: readonly Doubt[];
  /** What the first suspected mistake that made something fail depends on. */
  readonly assumes?: Assumption | undefined;
  /** The Jobs that were still running when the run ended. */
  readonly unfinished?: readonly ObjectName[];
}

export interface ImportSummary {
  /** Set once a trial has looked for mistakes. */
  readonly verdict?: Verdict;
  /** Set if the trial looks for mistakes. A dump can have these too. */
  readonly repeatedKeys?: readonly Mistake[];
  /** Set if the files run as written. */
  readonly written?: UserFilesSummary;
  /** Set if the files run as an app. */
  readonly app?: AppSummary;
  /** How many objects of each kind the files have, most first. */
  readonly found: readonly { readonly kind: string; readonly count: number }[];
  /** The nodes and zones in the files; 0 zones if no node has a zone label. Absent if there are no Node objects. */
  readonly cluster?: { readonly nodes: number; readonly zones: number };
  /** The version that the copy runs: the simulated one that is nearest to `dumpVersion`, or else the latest. */
  readonly kubernetesVersion: KubernetesVersion;
  /** The minor version of the newest kubelet in the files, such as `1.30`. Absent if no Node has one. */
  readonly dumpVersion?: string;
  /** The folders with a kustomization that can be built. Those that no other one includes come first. */
  readonly kustomizations: readonly string[];
  /** The manifests that no kustomization lists. Absent if there are none, or if no kustomization was built. */
  readonly otherFiles?: readonly { readonly path: string; readonly isImported: boolean }[];
  readonly images: readonly string[];
  /** Objects that the files refer to but don't contain, and that the import creates. */
  readonly added: readonly ObjectName[];
  /** The number of Secrets whose values were replaced. */
  readonly secretsReplaced: number;
  readonly limitations: readonly Limitation[];
  readonly problems: readonly Rejection[];
}

/** What only the trial of an app finds. */
export interface AppOutcome {
  readonly review?: AppReview;
  /** How the users' requests ended. Absent if there are no users. */
  readonly requests?: { readonly succeeded: number; readonly failed: number };
  /** The images that may fail only because of Kubeglass. */
  readonly limits?: readonly ImageProblem[];
}

/** The result of running an import in a headless cluster. */
export interface ImportResult extends AppOutcome {
  /** Opens the imported cluster at the time when its pods have started. */
  readonly session: SessionFile;
  /** The summary, with the objects that the API server refused added to `problems`. */
  readonly summary: ImportSummary;
  readonly readyPods: number;
  /** With `asWritten` or for an app: all mistakes and failures, and how many pods have run to their end. */
  readonly mistakes?: readonly Mistake[];
  readonly finishedPods?: number;
  /** Beside `mistakes`: what the run can't vouch for, although nothing suggests that it's wrong. */
  readonly notes?: readonly Mistake[];
  /** Pods that didn't become Ready, with the scheduler's or the kubelet's message, or an app's own error. */
  readonly notReady: readonly { readonly pod: ObjectName; readonly message: string }[];
}

/**
 * Why nothing can be imported. `limit` is the exceeded entry of `IMPORT_LIMITS`. `empty`: no Kubernetes object was
 * found. `helm-chart`: the files are a chart that couldn't be rendered. `kubeconfig`: the only file has credentials.
 */
export type ImportRefusal =
  | { readonly code: 'too-large'; readonly limit: keyof typeof IMPORT_LIMITS }
  | { readonly code: 'empty' | 'helm-chart' | 'kubeconfig'; readonly problems: readonly ImportProblem[] };

/** The input of the `import` job. */
export interface ImportRequest {
  readonly files: readonly ImportFile[];
  readonly options: ImportOptions;
}

/**
 * The job ends with `refused`, or reports `planned` and ends with `imported`. The planned session is the result's, unless
 * the pods take unusually long to start, so the page can prefetch it during the trial. If a chart or a kustomization
 * was rendered, `rendered` has all the texts that were read, with their Secret values.
 */
export type ImportReply =
  | { readonly type: 'refused'; readonly refusal: ImportRefusal }
  | {
      readonly type: 'planned';
      readonly summary: ImportSummary;
      readonly session: SessionFile;
      readonly rendered?: readonly ImportFile[];
    }
  | { readonly type: 'imported'; readonly result: ImportResult };
