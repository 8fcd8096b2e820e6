import type { ProgramLeniency } from '../../contracts/leniency.ts';
import type { Feature, Release } from '../../versions/index.ts';

/**
 * Every change that made something fail that used to work. A row names the earlier behavior, and the first revision
 * that no longer has it. CONTRIBUTING.md explains how to add one.
 */
export const removedInRevision = {
  /** PostgreSQL, MySQL and MariaDB start without a password. */
  allowsEmptyPasswords: 2,
  /** A server image keeps running and answering, whatever is wrong with its command, files or user. */
  keepsServersRunning: 2,
  /** An image that the registry doesn't list can be pulled under any name and tag. */
  servesUnlistedImages: 2,
  /** See `ProgramLeniency`. */
  ignoresFileOwners: 2,

  /** New ext4 disks have no `lost+found`, so a database can use a disk's root as its data directory. */
  createsEmptyDisks: 3,
  /** An `nfs` volume is a directory on the node, and needs no server. */
  mountsNfsLocally: 3,
  /** Kubernetes' own components start despite a wrong command, flag or configuration file. */
  ignoresComponentConfiguration: 3,
  /** kubectl ignores the flags that it doesn't simulate, and the server and token in its kubeconfig. */
  ignoresKubectlSettings: 3,
  /** In the terminal, curl and wget get a placeholder page for any public URL. */
  answersUrlsWithPlaceholder: 3,
  // `ProgramLeniency` describes these.
  ignoresShellOptions: 3,
  ignoresToolOptions: 3,
  skipsUnsupportedScripts: 3,
  skipsUnsupportedSql: 3,
  acceptsUsedDataDirectory: 3,
  ignoresCorefile: 3,
  ignoresEtcdDataDirectory: 3,

  // Revision 4: Kustomize, kubeadm and the kubelet.
  /** Kustomize doesn't check a kustomization, and ignores `replacements` and a generator's `behavior`. */
  skipsKustomizeFields: 4,
  /** kubeadm accepts fewer flags, ignores those that it doesn't simulate, and reads no configuration file. */
  ignoresKubeadmSettings: 4,
  /** `apt-get` never changes a package, even with the repository of another Kubernetes version. */
  keepsPackages: 4,
  /** The kubelet starts even if its `clientCAFile` contains no certificate. */
  acceptsEmptyClientCa: 4,
  /** The user's machine has no `/root` and no `/opt`. */
  lacksSystemDirectories: 4,

  // Revision 4: the shell and container processes.
  /** After `ssh`, kubectl has no editor and no keyboard, and reads all of its standard input. */
  hasNoTerminalOnNodes: 4,
  /** A failed attempt to create a container counts as a restart. */
  countsFailedCreations: 4,
  /** The API server refuses to create a Binding, except through `pods/binding`. */
  refusesBindings: 4,
  // `ProgramLeniency` describes these.
  ignoresInterrupts: 4,
  findsNoScripts: 4,
  dropsUnfinishedLines: 4,
  splitsDeclarations: 4,

  // Revision 4: files, Linux tools and builds.
  ignoresFileModes: 4,
  ignoresCapabilities: 4,
  ignoresBuildErrors: 4,
  ignoresCommandOptions: 4,

  // Revision 4: networking.
  ignoresCurlOptions: 4,
  ignoresIngressAnnotations: 4,
  ignoresTlsSettings: 4,
  ignoresKubeProxyMode: 4,

  // Revision 5: what a command started ends with it.
  /** After kubectl is killed, `drain` keeps evicting pods, and `run --rm` keeps its connections. */
  leavesKubectlRunning: 5,
  // `ProgramLeniency` describes these.
  leavesJobsRunning: 5,
  keepsProgramResources: 5,

  // Revision 5: arguments that were misread or ignored.
  /** `kubectl apply`, `create` and `diff` use all objects of a file, whatever `-l` selects. */
  ignoresManifestSelector: 5,
  trimsSedText: 5,

  // Revision 5: a node's files.
  /** Without kubeadm, the kubelet's `config.yaml` has no `containerRuntimeEndpoint`, so rewriting it breaks nothing. */
  omitsRuntimeEndpoint: 5,

  // Revision 5: failure and recovery. `ProgramLeniency` describes these.
  ignoresEtcdHealth: 5,
  ignoresRecoverySettings: 5,

  // Revision 5: default feature gates.
  /** No version has the features in `laterGates`. */
  lacksLaterGates: 5,
  // Revision 6: requests and limits, unknown images, and kubectl in a pod. `ProgramLeniency` describes them.
  ignoresCgroups: 6,
  hidesPlaceholders: 6,
  consumesKubectlInput: 6,

  // Revision 6: the API server depends on pods.
  /** Admission webhooks are never called. */
  ignoresWebhooks: 6,
  /** APIServices can't be written, and metrics-server needs none. */
  ignoresApiServices: 6,

  // Revision 6: certificates.
  /** kubeadm ignores validity periods, and kubectl's client certificate never expires. */
  ignoresCertificateExpiry: 6,

  // Revision 6: arguments that were misread or ignored.
  /**
   * `kubectl apply --force` recreates nothing, `config` ignores `--embed-certs`, and `logs` ignores `--since-time`,
   * `--limit-bytes` and the tail of `-l`.
   */
  dropsFlagValues: 6,
  /** See `ProgramLeniency`. */
  misreadsToolArguments: 6,

  // Revision 6: bind addresses and full volumes. `ProgramLeniency` describes them.
  ignoresBindAddresses: 6,
  ignoresWriteErrors: 6,

  // Revision 6: what courses assume. `ProgramLeniency` describes them.
  ignoresHostPorts: 6,
  lacksLabTools: 6,
  /** In `kubectl -o go-template`, variables share one scope, and functions accept any types. */
  misreadsTemplates: 6,

  // Revision 6: what an image contains.
  /** An unknown program exits in any pod whose restart policy isn't Always, even if it has a port. */
  endsStandaloneServers: 6,
  // `ProgramLeniency` describes these.
  guessesImageContents: 6,
  usesBusyboxNslookup: 6,

  // Revision 7: what the real tools refuse, and what servers ignore. `ProgramLeniency` describes them.
  skipsInputChecks: 7,
  misreadsMinikube: 7,
  omitsServerNotes: 7,

  // Revision 8: hooks, database setup, `docker login` and `base64`. `ProgramLeniency` describes them.
  timesOutHooks: 8,
  misreadsInitScripts: 8,
  misreadsLoginFlags: 8,
  encodesBytesAsText: 8,
} as const satisfies Record<keyof ProgramLeniency, number> & Record<string, number>;

/** Which of the earlier behaviors a cluster has. In a new session, it has none. */
export type Leniency = Readonly<Record<keyof typeof removedInRevision, boolean>>;

/** A storm keeps the earlier CPU accounting, so that a day's link gives every player the same score for the same plan. */
export function leniencyOf(revision: number, isStorm = false): Leniency {
  const rows = Object.entries(removedInRevision).map(([name, removedIn]) => [name, revision < removedIn]);
  return { ...Object.fromEntries(rows), ...(isStorm && { ignoresCgroups: true }) } as Leniency;
}

/**
 * The gates that are simulated from revision 5 on. Even one that refuses nothing can break an earlier session: a saved
 * `kubectl edit` has a resourceVersion, which every additional write before it changes.
 */
const laterGates: ReadonlySet<Feature> = new Set([
  'ClearingNominatedNodeNameAfterBinding',
  'DeploymentReplicaSetTerminatingReplicas',
  'DisableNodeKubeProxyVersion',
  'HPAGeneration',
  'KeepsContainerStatusOnKubeletRestart',
  'MutablePodResourcesForSuspendedJobs',
  'MutableSchedulingDirectivesForSuspendedJobs',
  'OrderedNamespaceDeletion',
  'PodTopologyLabelsAdmission',
  'StrictIPCIDRValidation',
]);

const earlierReleases = new WeakMap<Release, Release>();

/** A release without `laterGates`. Returns the same object for the same release, because caches are keyed by it. */
export function withoutLaterGates(release: Release): Release {
  const has = (feature: Feature): boolean => !laterGates.has(feature) && release.has(feature);
  if (!earlierReleases.has(release)) earlierReleases.set(release, { ...release, has });
  return earlierReleases.get(release)!;
}
