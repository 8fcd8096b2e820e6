import type { ProgramAccount, ProgramWait } from './program-account.ts';
import type { Leniency } from './leniency.ts';
import type { ProgramFiles } from './program-files.ts';
import type { NfsReply } from './nfs.ts';
import type { Binding } from './bindings.ts';
import type { LookupNote } from './lookup-note.ts';

/** The program that a container runtime starts. */
export interface ProgramSpec {
  readonly image: string;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  readonly annotations: Readonly<Record<string, string>>;
  /** The pod's hostname: its name, or spec.hostname. */
  readonly podName: string;
  readonly podNamespace?: string;
  /** The pod's name in the API. */
  readonly objectName?: string;
  /** True on hollow nodes, where shells exit at once and servers listen at once. */
  readonly hollow: boolean;
  /** The container's `containerPort` values and the ports of its probes. Absent: it has no `containerPort`. */
  readonly containerPorts?: readonly number[];
  /** The working directory. Defaults to /. */
  readonly workingDir?: string;
  /** True if it's expected to exit: in an init container, a Job, or a pod that runs once and shows no sign of serving. */
  readonly isTask?: boolean;
  readonly leniency?: Leniency;
}

export type { ProgramWait };
export type * from './program-files.ts';

/** A program's main routine; its value is the exit code. */
export type ProgramMain = Generator<ProgramWait, number, unknown>;

/** The processes of a container. */
export interface ProgramProcesses {
  /** Starts a background process and passes its exit code to `ended`. It's killed when the container exits. */
  start(command: string, main: ProgramMain, ended: (exitCode: number) => void): StartedProcess;
  /** Lists a command that runs inline in its caller. Call the returned function when it ends. */
  enter(command: string): () => void;
  list(): readonly { readonly pid: number; readonly command: string }[];
  /** Sets the main process's title. */
  rename(title: string): void;
  /** Sends `TERM` or `KILL`, or '' to check for existence. Returns false if the process doesn't exist. */
  signal(pid: number, signal: string): boolean;
}

export interface StartedProcess {
  readonly pid: number;
  /** Ends it with this exit code. */
  stop(exitCode: number): void;
}

/** Standard input of a program. */
export interface ProgramInput {
  /** Reads the next line including its newline, or undefined at EOF. The last line may have no newline. */
  readonly line: () => Generator<ProgramWait, string | undefined, unknown>;
  /** Like `line`, for a program's own prompt. Ctrl-C doesn't interrupt the program, but ends the line with \x03. */
  readonly editLine: ProgramInput['line'];
  /** Whether input comes from a terminal, in which case programs show prompts. */
  readonly tty: boolean;
  /**
   * Handles Ctrl-C until the returned function is called. The newest handler runs first, and returns false to pass the
   * key on to the one before it.
   */
  readonly onInterrupt: (handler: () => boolean) => () => void;
  /** Shows text on the terminal without writing it to the log. */
  readonly echo: (text: string) => void;
}

/** A program's numeric user and groups. `groups` lists all its groups, sorted. */
export interface ProgramIdentity {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  /** The effective capabilities, such as `CHOWN`. Only root has any. */
  readonly capabilities: ReadonlySet<string>;
  /** The capabilities that it would have as root. */
  readonly bounding: ReadonlySet<string>;
}

/** A listening port in a container's network namespace. */
export interface Socket extends Binding {
  /** The program's name, set only if it's the container's own. */
  readonly program?: string;
}

/** A command line of kubectl in a container. */
export interface KubectlCall {
  /** The arguments, starting with `kubectl`. */
  readonly words: readonly string[];
  readonly input: string;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** The environment variables. */
  readonly variables: ReadonlyMap<string, string>;
  /** Resolves a file name to an absolute path. */
  readonly path: (name: string) => string;
}

/** The interface between a running program and its container. */
export interface ProgramIo extends ProgramAccount {
  readonly spec: ProgramSpec;
  readonly files: ProgramFiles;
  readonly processes: ProgramProcesses;
  /**
   * Sets how SIGTERM is handled, or ignores it if undefined. `heard` is called when the signal arrives. An `afterUs` of
   * Infinity means that the program exits by itself.
   */
  readonly onTerminate: (
    what: { readonly exitCode: number; readonly afterUs: number; readonly heard?: () => void } | undefined,
  ) => void;
  readonly nowUs: () => number;
  /** Writes one line to the container's log. */
  readonly print: (line: string) => void;
  /** Writes one line to the main process's log. Absent if `print` already does that. */
  readonly firstPrint?: (line: string) => void;
  /**
   * Shows a `kubeglassNote` once: on the standard error of `kubectl exec`, or else in the log. It bypasses the
   * container's pipes and redirections, so it never becomes data.
   */
  readonly note: (line: string) => void;
  /** True for the command of an exec probe or a lifecycle hook. */
  readonly isProbe?: boolean;
  /** True if a person ran the program, with `exec`, `run -i`, `debug` or a prompt. It never pretends to succeed. */
  readonly isTyped?: boolean;
  /** If absent, stdin is at EOF. */
  readonly stdin?: ProgramInput;
  /** Writes text without a newline, such as a prompt. */
  readonly write?: (text: string) => void;
  /** Writes to standard error. If absent, that goes where standard output does. */
  readonly writeError?: (text: string) => void;
  /** An integer in [0, bound). */
  readonly random: (bound: number) => number;
  /** Sends a request to an IP address, through the machine's routes and packet filter. */
  readonly request: (
    ip: string,
    port: number,
    protocol: PacketRequest['protocol'],
    path: string,
    timeoutUs: number,
    secure?: boolean,
    headers?: RequestHeaders,
  ) => Generator<ProgramWait, PacketAnswer | { readonly outcome: 'timeout' }, unknown>;
  /**
   * Listens on the server's ports until the returned function is called. Returns false if a port is already in use in
   * the same network namespace, or if that doesn't have one of the addresses.
   */
  readonly listen: (server: Listener) => false | (() => void);
  /** True for the container's main process, and false for a command run in it later. */
  readonly isFirst: boolean;
  /** When the container's main process started. For a restored container, this predates the simulation. */
  readonly startedAtUs: number;
  readonly ip: string;
  /** Records an explanation for the simulation's viewer. It isn't visible inside the container. */
  readonly why: (reason: string, params: Readonly<Record<string, string>>) => void;
  /** Tells observers about a host that the main process calls. */
  readonly noteHost?: (note: HostNote) => void;
  /** Tells observers about a DNS lookup that has ended. It stands for `count` equal ones. */
  readonly noteLookup?: ((note: LookupNote, count?: number) => void) | undefined;
  /**
   * Returns the network namespace's packet filter rules as the tool prints them, or '' if there are none. A pod with
   * its own network namespace has none.
   */
  readonly tables: (tool: 'iptables-save' | 'nft' | 'ipvsadm' | 'ipset' | 'ip') => string;
  /** Lists the listening sockets in the network namespace, by port. */
  readonly sockets: () => readonly Socket[];
  /** The user that runs the program, as a number or a name. */
  readonly user: string;
  readonly identity: () => ProgramIdentity;
  /** Runs a kubectl command with the permissions of the pod's ServiceAccount, and returns the exit code. */
  readonly kubectl: (call: KubectlCall) => ProgramMain;
  /** Handles an unexpected exception that ended a program. Rethrows it if the simulation can't continue. */
  readonly outlive: (error: unknown) => void;
}

/** The address that a name resolved to, why it has none, or a call that the program is going to make. */
export type HostNote = { readonly host: string } & (
  | { readonly ip: string }
  | { readonly problem: 'no-name' | 'no-dns' | 'no-address' }
  | { readonly port: number | undefined; readonly guessedFrom: string | undefined }
);

/** An HTTP response. */
export interface HttpAnswer {
  readonly status: number;
  readonly body: string;
  /** Tells observers that the image's real program didn't write it. Clients can't see this. */
  readonly placeholder?: { readonly pod: string; readonly image: string };
  /** Notes for a simulated client to show beside the response. */
  readonly notes?: readonly string[];
  /** The redirect target. */
  readonly location?: string;
  /** Headers that the server chooses. A client adds `Date`, `Content-Length` and a missing `Content-Type`. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** The method, headers and body of a request. */
export interface RequestHeaders {
  /** Defaults to GET. */
  readonly method?: string;
  /** `User-Agent`. */
  readonly agent?: string;
  /** `Host`, including the port if it isn't the default. */
  readonly host?: string;
  /** The number of simultaneous requests that this one represents. Defaults to 1. */
  readonly requests?: number;
  /** The index of such a batch among its sender's, so that a Service spreads batches evenly. */
  readonly turn?: number;
  /** Set if a probe sends it without the kubelet's `User-Agent`. */
  readonly isProbe?: boolean;
  /** The client uses the Unix socket of the server on this port, so bind addresses don't apply. */
  readonly viaUnixSocket?: boolean;
  /** `Authorization: Bearer …`: the token. */
  readonly token?: string;
  /** The request body. */
  readonly data?: string;
  /** Any other headers, by lowercase name. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** An HTTP request as the server sees it. */
export interface HttpRequest extends Required<Pick<RequestHeaders, 'method' | 'agent' | 'host' | 'requests'>> {
  /** The local address that the client connected to. */
  readonly ip?: string;
  readonly path: string;
  readonly port: number;
  /** The client's IP address. */
  readonly source: string;
  /** The request body, if any. */
  readonly data?: string;
  /** Any other headers, by lowercase name. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** A program's listening ports and their handlers. */
export interface Listener {
  readonly ports: readonly number[];
  /** It also answers on every port that no other program in its pod listens on. */
  readonly anyPort?: boolean;
  /** Its TCP sockets. By default, it listens on every address for each of `ports`. */
  readonly bindings?: readonly Binding[];
  /** Takes the place of `bindings` before revision 6: the listener is reachable only through loopback. */
  readonly isLocal?: boolean;
  /** Handles HTTP requests, if the server supports HTTP. A handler that takes time returns a generator. */
  readonly http?: (request: HttpRequest) => HttpAnswer | Generator<ProgramWait, HttpAnswer, unknown>;
  /** Handles one line of the server's own protocol. */
  readonly talk?: (line: string) => string | Generator<ProgramWait, string, unknown>;
  /** Handles a request to mount a directory. */
  readonly nfs?: (path: string) => NfsReply;
  /** True if the server responds to gRPC health checks. */
  readonly grpc?: boolean;
  /** The ports on which the real server would use TLS. By default, those that end in 443. */
  readonly tlsPorts?: readonly number[];
  /** It answers both HTTP and HTTPS on each port, as a placeholder does. */
  readonly answersHttps?: boolean;
  /** How it differs from the real server. They're added to its HTTP responses and to the events of failed probes. */
  readonly notes?: readonly string[];
}

/** `value` is an address, a name, or `priority weight port name` for an SRV record. Names end in a dot. */
export interface DnsRecord {
  readonly name: string;
  readonly type: 'A' | 'CNAME' | 'SRV' | 'PTR';
  readonly value: string;
}

export interface DnsAnswer {
  readonly code: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED';
  readonly records: readonly DnsRecord[];
}

/** A request's place among the calls that one original request causes. They all share `total`. */
export interface CallChain {
  readonly depth: number;
  readonly total: { calls: number; refusal?: string };
}

/** A request packet sent to a pod. */
export interface PacketRequest extends RequestHeaders {
  readonly ip: string;
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP' | 'HTTP' | 'GRPC';
  /** The HTTP path, a DNS question such as `A web.default.svc.cluster.local.`, or a line of another protocol. */
  readonly path: string;
  /** The source IP address. Defaults to the machine itself. */
  readonly source?: string;
  /** `ip` only selects the pod: the runtime connects to localhost inside its network namespace. */
  readonly isPortForward?: boolean;
  /** True if the request uses TLS. */
  readonly secure?: boolean;
  /** Set if a server sends it in order to answer another request. */
  readonly chain?: CallChain;
  /** The record of its path, for observers. The last hop is the server's machine. */
  readonly trail?: { readonly hops: readonly object[] };
}

/** The response to a packet. `secure` means TLS with a certificate from the cluster's own CA. */
export type PacketAnswer =
  | { readonly outcome: 'refused' | 'no-route' }
  | {
      readonly outcome: 'open';
      readonly http?: HttpAnswer;
      readonly dns?: DnsAnswer;
      readonly nfs?: NfsReply;
      /** The response in the server's own protocol. */ readonly text?: string;
      /** Tells a client that only connects that the server supports HTTP. */
      readonly speaksHttp?: true;
      readonly secure?: boolean;
      /** Why a TLS request to a pod's own server got no TLS: the port has none, or it isn't simulated. */
      readonly tls?: 'absent' | 'unsimulated';
      /** True for an internet server, whose TLS certificate every client trusts. */
      readonly isPublic?: boolean;
      /** The server's response time. */ readonly afterUs?: number;
    };

/** The externally visible behavior of a program. It's frozen and shared between containers of the same kind. */
export interface ProgramDescription {
  /** The main routine. If absent, the program runs until a signal ends it. */
  readonly main?: (io: ProgramIo) => ProgramMain;
  /** The ports that are open from the start. Most programs instead call `ProgramIo.listen` once they're ready. */
  readonly ports: readonly number[];
  /** If true, the program listens on every port and always reports success. Used on hollow nodes. */
  readonly anyPort: boolean;
  /** On hollow nodes, returns a listener that responds without the program having started. */
  readonly pretends?: (io: ProgramIo) => Listener;
  /**
   * The initial SIGTERM handling: exit with `exitCode` after `afterUs`. If undefined, SIGTERM is ignored until SIGKILL.
   */
  readonly onTerminate: { readonly exitCode: number; readonly afterUs: number } | undefined;
  /** The main process's command line, including the image's defaults. Defaults to the pod's command. */
  readonly words?: readonly string[];
  /** True if the program may read its container's files on its own, before any user does. */
  readonly readsFiles?: boolean;
  /** Runs a command inside the container. */
  readonly exec: (command: readonly string[], io: ProgramIo) => ProgramMain;
  /** For a program that calls the API server, the name of the runtime daemon that runs it and handles its packets. */
  readonly daemon?: string;
  /** Kubeglass doesn't recognize the image, so what this program does is a guess. */
  readonly isUnknownImage?: boolean;
  /** Only for an image override: it passes every probe once it has run for this long, unless it hangs. */
  readonly passesProbesAfterUs?: number;
  /** Only for an image override: any exec probe passes once it listens, unless it hangs. */
  readonly passesExecProbes?: boolean;
  /** Why it cannot be started at all, such as a command that is not in the image. */
  readonly startError?: string;
  /** Replaces `startError` for a command that may be one of the container's files, such as a mounted script. */
  readonly checkCommand?: (io: ProgramIo) => string | undefined;
  readonly memoryBytes: number;
  /** The memory of the image's server, if the command doesn't name it and a script may start it. */
  readonly serverBytes?: number;
  readonly cpuMillicores: number;
  /** The CPU time that one request uses. Negligible if absent. */
  readonly requestCpuUs?: number;
  /** The image's files by path, and its environment variables, if any. */
  readonly files?: ReadonlyMap<string, string>;
  readonly env?: readonly { readonly name: string; readonly value: string }[];
}

/** Finds what a container will do. A pure function. */
export type RunProgram = (spec: ProgramSpec) => ProgramDescription;
