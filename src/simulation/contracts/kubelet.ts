import type { PacketAnswer, PacketRequest } from './programs.ts';

/**
 * kube-apiserver's calls to a kubelet on port 10250, for `kubectl logs` and `kubectl exec`. The service is `kubelet`.
 */
export type KubeletCall =
  | {
      readonly method: 'containerLogs';
      readonly namespace: string;
      readonly pod: string;
      readonly container: string;
      readonly previous?: boolean;
      readonly tailLines?: number;
      readonly sinceSeconds?: number;
      /** RFC 3339. */
      readonly sinceTime?: string;
      /** If true, the call returns a `{stream}` of `{lines}` that lasts until the container exits. */
      readonly follow?: boolean;
    }
  | ({
      readonly method: 'exec';
      readonly namespace: string;
      readonly pod: string;
      readonly container: string;
      readonly command: readonly string[];
    } & Terminal)
  | ({
      readonly method: 'attach';
      readonly namespace: string;
      readonly pod: string;
      readonly container: string;
    } & Terminal)
  | {
      readonly method: 'portForward';
      readonly namespace: string;
      readonly pod: string;
      readonly port: number;
      /** The path of a forwarded HTTP request. */ readonly path?: string;
      /** The whole forwarded request, with its method, headers and body. */
      readonly request?: Omit<PacketRequest, 'ip' | 'port'>;
    };

/**
 * The CPU time and memory of a container or machine, from its cgroup. The `metrics/resource` service returns these in
 * ResourceMetrics.
 */
export interface ResourcePoint {
  readonly startedAtUs: number;
  /** The CPU time used since `startedAtUs`. */
  readonly cpuUsageUs: number;
  readonly memoryBytes: number;
}

export interface ResourceMetrics {
  readonly atUs: number;
  readonly node: ResourcePoint;
  readonly containers: readonly (ResourcePoint & {
    readonly namespace: string;
    readonly pod: string;
    readonly container: string;
  })[];
}

/**
 * The interactive options of a command. With `stream`, the response is a `{stream}` of ContainerOutput. Otherwise it's
 * the full output after the command exits.
 */
export interface Terminal {
  readonly stream?: boolean;
  readonly stdin?: boolean;
  readonly tty?: boolean;
}

/**
 * A command's output. The last message is `exitCode` or `error`. The client sends input as strings, then null for EOF.
 */
export type ContainerOutput =
  | { readonly stdout: string }
  | { readonly stderr: string }
  | { readonly exitCode: number }
  | { readonly error: string };

export interface LogLine {
  readonly atUs: number;
  readonly text: string;
  /** True if no newline followed, because the line was too long or the process exited. */
  readonly isPartial?: boolean;
  /** True if it was written to standard error. */
  readonly isError?: boolean;
}

/** Returns log lines as the process wrote them. */
export const outputOf = (lines: readonly LogLine[]): string =>
  lines.map(({ text, isPartial }) => (isPartial ? text : `${text}\n`)).join('');

/** A container's log file on the node's disk, newest lines last. */
export interface LogFile {
  /** The total number of lines written, including those no longer kept. */
  readonly written: number;
  /** The size on disk. */
  readonly bytes: number;
  readonly lines: readonly LogLine[];
}

/** Where a container runtime leaves its log files on a machine's disk: a Map from container id to LogFile. */
export const LOG_DIRECTORY = '/var/log/containers';

export type KubeletAnswer =
  | { readonly lines: readonly LogLine[] }
  | { readonly exitCode: number; readonly output: string }
  | { readonly stream: unknown }
  | PacketAnswer
  /** `message` is what kubectl prints; `code` the HTTP status. */
  | { readonly code: 400 | 404 | 500; readonly message: string };
