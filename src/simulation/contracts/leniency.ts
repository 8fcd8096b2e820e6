/** Mistakes and unsupported features that simulated programs let pass. By default, each of them is an error. */
export interface ProgramLeniency {
  /** A shell that doesn't run as root can write where only root can. */
  readonly ignoresFileOwners?: boolean;
  /** The owners, modes and sizes of volumes aren't enforced, `chmod` and `chown` succeed, and `ln -s` copies. */
  readonly ignoresFileModes?: boolean;
  /** Servers and tools work without the capabilities that they need. */
  readonly ignoresCapabilities?: boolean;
  /** Linux commands ignore the options and operands that they don't implement. */
  readonly ignoresCommandOptions?: boolean;
  /** A build runs only the `RUN`s that redirect to a file, and ignores `ARG`, `--target` and wrong flags. */
  readonly ignoresBuildErrors?: boolean;
  /** The shell ignores the options, limits and `${name@x}` operators that it doesn't support. */
  readonly ignoresShellOptions?: boolean;
  /** In a container, Ctrl-C interrupts only a command that was typed at a shell's prompt. */
  readonly ignoresInterrupts?: boolean;
  /** `timeout` and `kill %1` don't end a command's own jobs, and in the terminal only a job's shell can kill it. */
  readonly leavesJobsRunning?: boolean;
  /** The text of sed's `a`, `i` and `c` loses its leading spaces, and `\n` in it is the letter. */
  readonly trimsSedText?: boolean;
  /** Text tools accept invalid values, lack some options, and misread forms such as `sed 0,/a/` and `head -n -1`. */
  readonly misreadsToolArguments?: boolean;
  /** The ports, timers and memory of `node`, `python` and `nc` outlast them, and an editor outlasts its command. */
  readonly keepsProgramResources?: boolean;
  /** A container's command can't be a script, `$PATH` isn't searched for one, and `WORKDIR` ends with the build. */
  readonly findsNoScripts?: boolean;
  /** A container's last output gets a newline if it has none, or is lost if the container has a stdin or is killed. */
  readonly dropsUnfinishedLines?: boolean;
  /** `export`, `local` and the like split `NAME=VALUE` into words, and don't expand `~` in it. */
  readonly splitsDeclarations?: boolean;
  /** `tar` and `ps` ignore the options that they don't support. */
  readonly ignoresToolOptions?: boolean;
  /** A script that needs a feature that its interpreter lacks exits with 0. */
  readonly skipsUnsupportedScripts?: boolean;
  /** SQL statements that change a setting or the schema in an unsupported way succeed without an effect. */
  readonly skipsUnsupportedSql?: boolean;
  /** PostgreSQL initializes a data directory that already has files. */
  readonly acceptsUsedDataDirectory?: boolean;
  /** curl ignores unknown and unsupported options, `--fail`, `--retry`, missing files, and every URL but the first. */
  readonly ignoresCurlOptions?: boolean;
  /** ingress-nginx ignores the annotations for canaries, source ranges, authentication and the upstream's host. */
  readonly ignoresIngressAnnotations?: boolean;
  /** An HTTPS probe succeeds against a plain HTTP port, and nginx starts without its certificate. */
  readonly ignoresTlsSettings?: boolean;
  /** In a kubeadm cluster, kube-proxy ignores its configuration file and `--proxy-mode`. */
  readonly ignoresKubeProxyMode?: boolean;
  /** The API server starts and passes its health checks without etcd, so the kubelet doesn't restart it. */
  readonly ignoresEtcdHealth?: boolean;
  /** Components ignore the timings in their flags and files, and the kubelet its eviction and back-off settings. */
  readonly ignoresRecoverySettings?: boolean;
  /**
   * CPU time is shared by demand, starting and computing take a fixed time, and memory is fixed or measured rarely. A
   * memory limit applies only after the process has started.
   */
  readonly ignoresCgroups?: boolean;
  /** The server of an unknown image logs nothing, so a saved or graded log is empty. */
  readonly hidesPlaceholders?: boolean;
  /** kubectl in a container always reads its input, so a `while read` loop around it ends after one line. */
  readonly consumesKubectlInput?: boolean;
  /** Most servers listen on every address whatever their settings, and `kubectl port-forward` uses the pod's IP. */
  readonly ignoresBindAddresses?: boolean;
  /** Redirections, `tee`, `gzip` and databases ignore a full volume, and a copy of a file of zeros takes no space. */
  readonly ignoresWriteErrors?: boolean;
  /** The last part of an image's name decides what it runs, so `acme/node` is Node.js and a distroless image has a shell. */
  readonly guessesImageContents?: boolean;
  /** Except in DNS debugging images, `nslookup` is BusyBox's, which doesn't search for a name that has a dot. */
  readonly usesBusyboxNslookup?: boolean;
  /** Nothing answers on a pod's `hostPort`. */
  readonly ignoresHostPorts?: boolean;
  /**
   * The terminal's machine has no kubeconfig file, `/etc`, `sudo`, `kustomize`, `kind`, `helm`, `docker save` or
   * `docker load`, and only a few minikube commands.
   */
  readonly lacksLabTools?: boolean;
  /**
   * Archives are read despite damage, Helm accepts flags and input that the real one rejects, and `base64` and
   * `sha256sum` take binary data for text. Helm also keeps its earlier release states, reused values and literals,
   * and a template can do more work.
   */
  readonly skipsInputChecks?: boolean;
  /**
   * minikube's nodes have a zone and a region, and no kubeconfig. `start --nodes` grows an existing cluster, `stop` and
   * `delete` keep the context, and nothing removes a node. `docker login`, `htpasswd` and a tunnel to a ClusterIP
   * Service fail, because they would now read a replay's later lines as their input.
   */
  readonly misreadsMinikube?: boolean;
  /**
   * Responses, logs and events have no notes on placeholders and ignored settings, so saved and graded copies stay the
   * same. A server's program starts the server, whatever its arguments ask for, and fewer settings apply.
   */
  readonly omitsServerNotes?: boolean;
  /** An exec lifecycle hook fails after 2 minutes, and keeps running after its container has exited. */
  readonly timesOutHooks?: boolean;
  /**
   * A database stops at any error in an init script, and ignores variables such as `POSTGRES_PASSWORD_FILE`. PostgreSQL
   * runs a file as one transaction, `psql` ignores a script's transactions, and Redis keeps single quotes in a value.
   */
  readonly misreadsInitScripts?: boolean;
  /** `docker login` takes `-p -` as the password, and prompts for an empty `-u` or `-p`. Each changes what it reads. */
  readonly misreadsLoginFlags?: boolean;
  /** `base64` and `sha256sum` take bytes without a control character for Latin-1 text, which changes random passwords. */
  readonly encodesBytesAsText?: boolean;
  /** CoreDNS uses its usual configuration, whatever its Corefile says. */
  readonly ignoresCorefile?: boolean;
  /** On the user's machine, `etcdutl snapshot restore` restores the cluster even with `--data-dir`. */
  readonly ignoresEtcdDataDirectory?: boolean;
}
