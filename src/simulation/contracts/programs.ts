import type { NfsReply } from './nfs.ts';

/** What a container runtime knows of the program that it starts. */
export interface ProgramSpec {
  readonly image: string;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  readonly annotations: Readonly<Record<string, string>>;
  /** As the pod is called inside: its name, or spec.hostname. */
  readonly podName: string;
  readonly podNamespace?: string;
  /** Hollow nodes pretend: shells end at once and servers listen at once. */
  readonly hollow: boolean;
  /** The container's `containerPort` values and the ports of its probes. Absent: it has no `containerPort`. */
  readonly containerPorts?: readonly number[];
  /** Where it starts. Absent: /. */
  readonly workingDir?: string;
  /** Its pod waits for it to end: an init container, or one of a pod that does not always restart them. */
  readonly isTask?: boolean;
}

/** What a program may wait for: µs to sleep, or whatever the engine can wake it by. */
export type ProgramWait =
  | number
  | { readonly ready: boolean; readonly value: unknown; subscribe(task: never): void; unsubscribe(task: never): void };
/** A program's main routine; its value is the exit code. */
export type ProgramMain = Generator<ProgramWait, number, unknown>;

/** What a program sees of its container's files. Paths are absolute and normal. Problems are errno texts such as `No such file or directory`. */
export interface ProgramFiles {
  read(path: string): string | undefined;
  /** Undefined when it worked, else the problem. */
  write(path: string, content: string, append: boolean): string | undefined;
  remove(path: string): boolean;
  /** Makes a file of so many zeros, or of as many as there is room for. */
  fill(path: string, bytes: number): { readonly written: number; readonly problem?: string };
  /** In bytes; 0 when there is no such file. */
  sizeOf(path: string): number;
  /** The file system on which a path lies. */
  space(path: string): ProgramSpace;
  /** Undefined when it worked, else the problem. */
  makeDirectory(path: string): string | undefined;
  /** Removes a directory with all that is in it. */
  removeDirectory(path: string): void;
  /** Names in a directory, sorted; undefined when there is none. */
  list(path: string): readonly string[] | undefined;
  canWrite(path: string): boolean;
  /** Whether a volume lies there, which everybody may write to. */
  isVolume(path: string): boolean;
  /** Whose a file or a directory is, by number, and who may do what with it: `rwxr-xr-x`. */
  ownerOf(path: string): { readonly uid: number; readonly gid: number; readonly mode: string };
  /** Says who may do what with it from now on. */
  setMode(path: string, mode: string): void;
  /** When a file was last written, in virtual time. */
  changedAtUs(path: string): number;
}

/** The processes of a container. */
export interface ProgramProcesses {
  /** Runs something beside what runs already; `ended` hears its exit code. It ends with the container at the latest. */
  start(command: string, main: ProgramMain, ended: (exitCode: number) => void): StartedProcess;
  /** Something runs in its caller's place, and shall be seen. The answer is to be called at its end. */
  enter(command: string): () => void;
  list(): readonly { readonly pid: number; readonly command: string }[];
  /** The first process is called so from now on. */
  rename(title: string): void;
  /** `TERM`, `KILL`, or '' to look whether it is there. False: it is not. */
  signal(pid: number, signal: string): boolean;
}

export interface StartedProcess {
  readonly pid: number;
  /** Ends it with this exit code. */
  stop(exitCode: number): void;
}

/** How large a file system is and how much of it is taken. */
export interface ProgramSpace {
  readonly device: 'overlay' | 'tmpfs';
  readonly totalBytes: number;
  readonly usedBytes: number;
}

/** Standard input of a program. */
export interface ProgramInput {
  /** The next line with its end, undefined when there is none any more. The last one may have no end; one that Ctrl-C cut off ends in \x03. */
  readonly line: () => Generator<ProgramWait, string | undefined, unknown>;
  /** Whether a terminal is at the other end: then programs prompt. */
  readonly tty: boolean;
  /** How often Ctrl-C was typed. */
  readonly interrupts: () => number;
  /** Waits for the next Ctrl-C. */
  readonly interrupted: () => Generator<ProgramWait, void, unknown>;
}

/** Who runs a program, in numbers. `groups` has all of them, sorted. */
export interface ProgramIdentity {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
}

/** A port on which somebody listens in a container's network. */
export interface Socket {
  readonly port: number;
  readonly isLocal: boolean;
  /** Whose it is, where it is the container's own program. */
  readonly program?: string;
}

/** A command line of kubectl in a container. */
export interface KubectlCall {
  /** `kubectl` first. */
  readonly words: readonly string[];
  readonly input: string;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Its environment. */
  readonly variables: ReadonlyMap<string, string>;
  /** The absolute path of a name as it was written. */
  readonly path: (name: string) => string;
}

/** What a running program may use of its container. */
export interface ProgramIo {
  readonly spec: ProgramSpec;
  readonly files: ProgramFiles;
  readonly processes: ProgramProcesses;
  /** Uses so much processor time, and answers the µs that this takes under the container's limit. */
  readonly work: (cpuUs: number) => number;
  /** What SIGTERM does from now on; undefined: nothing. `heard` is called when it comes; after Infinity µs: the program ends itself. */
  readonly onTerminate: (
    what: { readonly exitCode: number; readonly afterUs: number; readonly heard?: () => void } | undefined,
  ) => void;
  readonly nowUs: () => number;
  /** Writes one line to the container's log. */
  readonly print: (line: string) => void;
  /** Writes one line to the log of the container's first process. Absent: that is what `print` does. */
  readonly firstPrint?: (line: string) => void;
  /** Absent: at its end from the beginning. */
  readonly stdin?: ProgramInput;
  /** Writes a text that is no whole line, such as a prompt. */
  readonly write?: (text: string) => void;
  /** An integer in [0, bound). */
  readonly random: (bound: number) => number;
  /** Asks a server by its address, through the routes and the packet filter of the machine. */
  readonly request: (
    ip: string,
    port: number,
    protocol: PacketRequest['protocol'],
    path: string,
    timeoutUs: number,
    secure?: boolean,
    headers?: RequestHeaders,
  ) => Generator<ProgramWait, PacketAnswer | { readonly outcome: 'timeout' }, unknown>;
  /** Answers from now on what comes to these ports, until the answer is called. False when a program of the same network already does. */
  readonly listen: (server: Listener) => false | (() => void);
  /** It belongs to the container's first process, and not to a command that somebody runs in it later. */
  readonly isFirst: boolean;
  /** When the container's first process began: long ago for what ran before anybody looked. */
  readonly startedAtUs: number;
  readonly ip: string;
  /** Tells who looks at the simulation why something happened; nobody in the container hears it. */
  readonly why: (reason: string, params: Readonly<Record<string, string>>) => void;
  /** What the packet filter of its network holds, in the words of the program that prints it; '' when there is nothing. A pod with a network of its own has none. */
  readonly tables: (tool: 'iptables-save' | 'nft' | 'ipvsadm' | 'ipset' | 'ip') => string;
  /** Who listens in its network, by port. */
  readonly sockets: () => readonly Socket[];
  /** Who runs it: a number or a name. */
  readonly user: string;
  readonly identity: () => ProgramIdentity;
  /** Runs a command line of kubectl with the rights of the container's account. Its value is the exit code. */
  readonly kubectl: (call: KubectlCall) => ProgramMain;
  /** Takes what a program threw and did not mean to, after which it is over. Throws it on when the simulation cannot go on. */
  readonly outlive: (error: unknown) => void;
  /** Says how much memory the program has taken beyond what it starts with. */
  readonly useMemory: (bytes: number) => void;
}

/** What a server answers over HTTP. */
export interface HttpAnswer {
  readonly status: number;
  readonly body: string;
  /** Where to ask instead. */
  readonly location?: string;
}

/** What a client says of itself and of its request. */
export interface RequestHeaders {
  /** Absent: GET. */
  readonly method?: string;
  /** `User-Agent`. */
  readonly agent?: string;
  /** `Host`, with the port where it is not the usual one. */
  readonly host?: string;
  /** It stands for so many that are sent at once. Absent: for itself. */
  readonly requests?: number;
  /** `Authorization: Bearer …`: the token. */
  readonly token?: string;
  /** What is sent with it. */
  readonly data?: string;
  /** All other headers, by their names in small letters. Absent: none. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** A request over HTTP as its server sees it. */
export interface HttpRequest extends Required<Omit<RequestHeaders, 'token' | 'data' | 'headers'>> {
  readonly path: string;
  readonly port: number;
  /** The address that it comes from. */
  readonly source: string;
  /** What was sent with it. Absent: nothing. */
  readonly data?: string;
  /** All other headers, by their names in small letters. Absent: none. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** What a program listens with. */
export interface Listener {
  readonly ports: readonly number[];
  /** It also answers on every port that no other program in its pod listens on. */
  readonly anyPort?: boolean;
  /** Only who asks 127.0.0.1 reaches it. Absent: everybody. */
  readonly isLocal?: boolean;
  /** Absent: it speaks no HTTP. A generator takes its time. */
  readonly http?: (request: HttpRequest) => HttpAnswer | Generator<ProgramWait, HttpAnswer, unknown>;
  /** Answers a line of the server's own protocol, as its client sends it. */
  readonly talk?: (line: string) => string | Generator<ProgramWait, string, unknown>;
  /** Answers a request to mount a directory. */
  readonly nfs?: (path: string) => NfsReply;
  /** It answers gRPC's health checks. */
  readonly grpc?: boolean;
}

/** `value` is an address, a name, or of SRV records `priority weight port name`. Names end in a dot. */
export interface DnsRecord {
  readonly name: string;
  readonly type: 'A' | 'CNAME' | 'SRV' | 'PTR';
  readonly value: string;
}

export interface DnsAnswer {
  readonly code: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED';
  readonly records: readonly DnsRecord[];
}

/** What a packet to a pod asks. */
export interface PacketRequest extends RequestHeaders {
  readonly ip: string;
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP' | 'HTTP' | 'GRPC';
  /** Of HTTP the path, of a name server the question: `A web.default.svc.cluster.local.`, of others a line of their own protocol. */
  readonly path: string;
  /** The address that it comes from. Absent: the machine itself. */
  readonly source?: string;
  /** Asked over TLS. */
  readonly secure?: boolean;
}

/** What comes back. `secure`: over TLS, with a certificate of the cluster's own authority. */
export type PacketAnswer =
  | { readonly outcome: 'refused' | 'no-route' }
  | {
      readonly outcome: 'open';
      readonly http?: HttpAnswer;
      readonly dns?: DnsAnswer;
      readonly nfs?: NfsReply;
      /** In the server's own protocol. */ readonly text?: string;
      /** To who only connects: requests of HTTP would be understood. */
      readonly speaksHttp?: true;
      readonly secure?: boolean;
      /** The server stands in the Internet: over TLS everybody trusts its certificate. */
      readonly isPublic?: boolean;
      /** The server needs so long for it. */ readonly afterUs?: number;
    };

/** A program as far as anybody outside it can tell. Frozen and shared between containers of one kind. */
export interface ProgramDescription {
  /** What it does and when it ends. Absent: it runs until a signal ends it. */
  readonly main?: (io: ProgramIo) => ProgramMain;
  /** Ports on which it listens from its start on. Most programs say where they listen when they are up: `ProgramIo.listen`. */
  readonly ports: readonly number[];
  /** Listens on every port and says that all is well: on hollow nodes, which only pretend. */
  readonly anyPort: boolean;
  /** On hollow nodes: the server that it would be, which answers without having started. */
  readonly pretends?: (io: ProgramIo) => Listener;
  /** What SIGTERM does until the program says otherwise: `exitCode` after `afterUs`. Undefined: it is ignored, until SIGKILL. */
  readonly onTerminate: { readonly exitCode: number; readonly afterUs: number } | undefined;
  /** What is called first, with what the image says of it. Absent: what the pod says. */
  readonly words?: readonly string[];
  /** It may look into its container's files by itself, before anybody else does. */
  readonly readsFiles?: boolean;
  /** Runs a command inside the container. */
  readonly exec: (command: readonly string[], io: ProgramIo) => ProgramMain;
  /** It speaks to the API server: its name among the runtime's daemons, which also answer for it. */
  readonly daemon?: string;
  /** Kubeglass doesn't recognize the image, so what this program does is a guess. */
  readonly isUnknownImage?: boolean;
  /** Set only for a stand-in: how long it takes to pass its probes. */
  readonly standInStartupUs?: number;
  /** Why it cannot be started at all, such as a command that is not in the image. */
  readonly startError?: string;
  readonly memoryBytes: number;
  readonly cpuMillicores: number;
  /** Processor time that one request costs it. Absent: none to speak of. */
  readonly requestCpuUs?: number;
  /** Files that its image brings along, by path, and variables that it sets. Absent: none. */
  readonly files?: ReadonlyMap<string, string>;
  readonly env?: readonly { readonly name: string; readonly value: string }[];
}

/** Finds what a container will do. A pure function. */
export type RunProgram = (spec: ProgramSpec) => ProgramDescription;
