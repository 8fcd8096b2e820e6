/**
 * The earlier behaviors that stored work depends on, each with the first revision that no longer has it. CONTRIBUTING.md
 * says when a change needs a row.
 */
export const removedInRevision = {
  /** If a server's program exits, whatever is wrong with its command, files or user, a placeholder takes its place. */
  keepsServersRunning: 2,
  /** An image that the registry doesn't list can be pulled under any name and tag. */
  servesUnlistedImages: 2,
  /** A shell that doesn't run as root can write where only root can. */
  ignoresFileOwners: 2,

  /** New ext4 disks have no `lost+found`, so a database can use a disk's root as its data directory. */
  createsEmptyDisks: 3,
  /** An `nfs` volume is a directory on the node, and needs no server. */
  mountsNfsLocally: 3,
  /** Kubernetes' own components start despite a wrong command, flag or configuration file. */
  ignoresComponentConfiguration: 3,
  /** In the terminal, curl and wget get a placeholder page for any public URL. */
  answersUrlsWithPlaceholder: 3,
  /** CoreDNS uses its usual configuration, whatever its Corefile says. */
  ignoresCorefile: 3,
  /** On the user's machine, `etcdutl snapshot restore` restores the cluster even with `--data-dir`. */
  ignoresEtcdDataDirectory: 3,

  /** Kustomize doesn't check a kustomization, ignores `replacements` and `behavior`, and hashes a generated name too. */
  skipsKustomizeFields: 4,
  /** kubeadm ignores the flags that it doesn't simulate and reads no configuration file, and no package is upgraded. */
  ignoresKubeadmSettings: 4,
  /** The user's machine has no `/root` and no `/opt`. */
  lacksSystemDirectories: 4,
  /** After `ssh`, kubectl has no editor and no keyboard, and reads all of its standard input. */
  hasNoTerminalOnNodes: 4,
  /** In a container, Ctrl-C interrupts only a command that was typed at a shell's prompt. */
  ignoresInterrupts: 4,
  /** A container's command can't be a script, and `$PATH` isn't searched for one. */
  findsNoScripts: 4,
  /** `export`, `local` and the like split `NAME=VALUE` into words. */
  splitsDeclarations: 4,
  /** The owners, modes and sizes of volumes aren't enforced, nor are capabilities, and `ln -s` copies. */
  ignoresPermissions: 4,
  /** A build runs only the `RUN`s that redirect to a file, and ignores `ARG`, `--target`, wrong flags and `WORKDIR`. */
  ignoresBuildErrors: 4,
  /** ingress-nginx ignores the annotations for canaries, source ranges, authentication and the upstream's host. */
  ignoresIngressAnnotations: 4,
  /** In a kubeadm cluster, kube-proxy ignores its configuration file and `--proxy-mode`. */
  ignoresKubeProxyMode: 4,

  /** After kubectl is killed, `drain` keeps evicting pods. */
  keepsDraining: 5,
  /** `kubectl apply`, `create` and `diff` use all objects of a file, whatever `-l` selects. */
  ignoresManifestSelector: 5,
  /** The text of sed's `a`, `i` and `c` loses its leading spaces, and `\n` in it is the letter. */
  trimsSedText: 5,
  /**
   * The API server runs without etcd, components ignore their timings, and the kubelet ignores its eviction settings.
   * Without kubeadm, its `config.yaml` has no `containerRuntimeEndpoint`, so rewriting that breaks nothing.
   */
  ignoresRecoverySettings: 5,
  /** No version has the feature gates that were simulated later. */
  lacksLaterGates: 5,

  /**
   * CPU time is shared by demand, starting and computing take a fixed time, and memory is fixed or measured rarely. A
   * memory limit applies only after the process has started.
   */
  ignoresCgroups: 6,
  /** Admission webhooks are never called, APIServices can't be written, and metrics-server needs none. */
  ignoresApiExtensions: 6,
  /** kubeadm ignores validity periods, and kubectl's client certificate never expires. */
  ignoresCertificateExpiry: 6,
  /** `kubectl apply --force` recreates nothing, and `kubectl logs -l` prints whole logs. */
  dropsFlagValues: 6,
  /** Most servers listen on every address whatever their settings, and `kubectl port-forward` uses the pod's IP. */
  ignoresBindAddresses: 6,
  /** Redirections, `tee`, `gzip` and databases ignore a full volume, and a copy of a file of zeros takes no space. */
  ignoresWriteErrors: 6,
  /**
   * The terminal's machine has no kubeconfig file, `/etc`, `sudo`, `kustomize`, `kind`, `helm`, `docker save` or
   * `docker load`, and only a few minikube commands.
   */
  lacksLabTools: 6,
  /**
   * The last part of an image's name decides what it runs, so `acme/node` is Node.js and a distroless image has a shell.
   * An unknown program exits in any pod whose restart policy isn't Always, even if it has a port.
   */
  guessesImageContents: 6,

  /**
   * minikube's nodes have a zone and a region, and no kubeconfig. `start --nodes` grows an existing cluster, `stop` and
   * `delete` keep the context, and nothing removes a node. `docker login`, `htpasswd` and a tunnel to a ClusterIP
   * Service fail, because they would now read a replay's later lines as their input.
   */
  misreadsMinikube: 7,
  /**
   * Responses, logs and events have no notes on placeholders and ignored settings, so saved and graded copies stay the same. A
   * server's program starts the server, whatever its arguments ask for, and fewer settings apply.
   */
  omitsServerNotes: 7,
  /** Archives are read despite damage, and `base64` and the digests take all binary data for text. */
  skipsInputChecks: 7,

  /** An exec lifecycle hook fails after 2 minutes, so a pod whose hook never ends can still be deleted. */
  timesOutHooks: 8,
  /**
   * A database stops at any error in an init script, and ignores variables such as `POSTGRES_PASSWORD_FILE`. PostgreSQL
   * runs a file as one transaction, `psql` ignores a script's transactions, and Redis keeps single quotes in a value.
   */
  misreadsInitScripts: 8,
  /** `docker login` takes `-p -` as the password, and prompts for an empty `-u` or `-p`. Each changes what it reads. */
  misreadsLoginFlags: 8,

  /** `base64` and the digests take most bytes that aren't UTF-8 for Latin-1 text, so derived passwords stay the same. */
  encodesBytesAsText: 9,
  /** Calico's manifests install a network plugin that enforces no NetworkPolicy. */
  installsCalicoAsFlannel: 9,
  /** A pod's API request loses its patch type and options such as `dryRun`, and a probe or a hook its `httpHeaders`. */
  dropsRequestOptions: 9,
  /** Containers, nginx and redis-cli write errors to stdout, and `ssh -t` doesn't, so captured output stays the same. */
  misroutesStderr: 9,
  /** Later versions keep v1.32's delay before the NoExecute taint, its wording of events and some of its kubectl. */
  lacksLaterChanges: 9,
} as const;

/** A session's revision, and the earlier behaviors that it has. An empty object stands for the current rules. */
export type Leniency = { readonly [Name in keyof typeof removedInRevision]?: boolean } & { readonly revision?: number };

export function leniencyOf(revision: number): Leniency {
  const rows = Object.entries(removedInRevision).map(([name, removedIn]) => [name, revision < removedIn]);
  return { ...Object.fromEntries(rows), revision } as Leniency;
}

/**
 * Whether a session refuses a wrong or unsupported input that has been refused since revision `since`. An earlier
 * session carries on without a word, so that its saved output stays the same.
 */
export const refuses = (leniency: Leniency | undefined, since: number): boolean =>
  (leniency?.revision ?? since) >= since;
