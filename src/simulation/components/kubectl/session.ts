import { apiVersionOf } from '../../apimachinery/group.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { ApiRequest, ApiResponse, Credential, NonResourceResponse } from '../../apimachinery/request.ts';
import { isStatusFailure, type Status } from '../../apimachinery/status.ts';
import { type Client, type RequestOptions, type WatchAnswer } from '../../client-go/index.ts';
import type { Download } from '../../contracts/downloads.ts';
import type { Leniency } from '../../contracts/leniency.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import type { Release } from '../../versions/index.ts';
import type { Mapping } from './arguments/mapping.ts';
import type { Keyboard } from './interact.ts';

export type OutputStream = 'stdout' | 'stderr';

/** A problem in a manifest, matching the protocol's ManifestProblem. Lines and columns start at 1. */
export interface Problem {
  readonly message: string;
  readonly line?: number;
  readonly column?: number;
  readonly document: number;
  readonly field?: string;
}

/** The environment that kubectl runs in. */
export interface KubectlContext {
  readonly client: Client;
  /** Receives explanations that real kubectl doesn't print. */
  readonly onNote?: (note: string) => void;
  /** Receives each object that the API server accepted in a create, update or patch request. */
  readonly onWritten?: (object: KubeObject) => void;
  /** The user of the built-in kubeconfig, whose namespace has the same name. Defaults to the administrator. */
  readonly defaultUser?: string;
  /** If set, a command that would send a token fails with this message. */
  readonly tokenRefusal?: string;
  /** If set, a command that would listen on a port fails with the message that this returns. */
  readonly listenRefusal?: (command: string) => string;
  /** What `kubectl version` reports for the server. Default: kubectl's own release. */
  readonly serverRelease?: Release;
  /** The namespace of the kubeconfig's context. Defaults to 'default'. */
  readonly namespace?: string;
  /** The path of the kubeconfig, read with `readFile`. If absent, the cluster's initial kubeconfig is used. */
  readonly kubeconfig?: string;
  /** The file doesn't exist yet and starts empty, instead of with the cluster's own entries. */
  readonly isKubeconfigNew?: boolean;
  /** How long to wait for each response (`--request-timeout`). Absent: the client's default. */
  readonly requestTimeoutUs?: number;
  /** Reads a file from the working directory, or returns undefined if it doesn't exist. `-` is stdin. */
  readonly readFile?: (path: string) => string | undefined;
  /** Lists the files in a directory, or returns undefined if the path isn't a directory. */
  readonly listFiles?: (path: string) => readonly string[] | undefined;
  /** Gets the file at a URL. */
  readonly download?: (url: string) => Process<Download>;
  /** Returns a directory's absolute path, for messages. */
  readonly absolutePath?: (path: string) => string;
  readonly makeDirectory?: (path: string) => void;
  /** Also creates the file's folders. Returns the reason if it fails. */
  readonly writeFile?: (path: string, text: string) => string | undefined;
  /** Opens text in the user's editor and returns the result, possibly as a process. Absent if there is no editor. */
  readonly edit?: (text: string) => string | Process<string>;
  /** The user's keyboard input. Absent if the session isn't interactive. */
  readonly keyboard?: Keyboard;
  /** Whether kubectl may listen on ports of the machine that it runs on. */
  readonly canListen?: boolean;
  /** Receives output as it's produced, in order. */
  readonly onOutput?: (stream: OutputStream, text: string) => void;
}

export type Request = Omit<ApiRequest, 'user' | 'userAgent'>;

const WRITES: ReadonlySet<string> = new Set(['create', 'update', 'patch']);

/** One run of kubectl, with its connection and its output. */
export class Session {
  stdout = '';
  stderr = '';
  readonly problems: Problem[] = [];
  /** The `-o` printer, created on first use. It's reused because its output can depend on what it printed before. */
  printer: { readonly print: ((object: KubeObject) => string) | undefined } | undefined;
  /** If set, objects are collected here and printed together at the end. */
  collected: KubeObject[] | undefined;
  /** The command line to record in objects, if `--record` is set. */
  cause: string | undefined;
  readonly context: KubectlContext;
  readonly client: Client;
  readonly leniency: Leniency;
  readonly namespace: string;
  /** The namespace was given by `-n`. */
  readonly namespaceGiven: boolean;
  readonly stdin: string | undefined;

  /** The credential from `--as` and `--token`. */
  private readonly credential: Credential | undefined;
  private readonly serverWarnings = new Set<string>();

  constructor(
    context: KubectlContext,
    credential: Credential | undefined,
    namespace: string | undefined,
    stdin: string | undefined,
  ) {
    this.context = context;
    this.leniency = context.client.actor.engine.leniency;
    this.client = context.client;
    this.credential = credential;
    this.namespaceGiven = namespace !== undefined;
    this.namespace = namespace ?? context.namespace ?? 'default';
    this.stdin = stdin;
  }

  /** kubectl's own version, which is that of the process that runs it. */
  get release(): Release {
    return this.client.actor.release;
  }

  get nowUs(): number {
    return this.client.actor.engine.nowUs;
  }

  /** Prints text without adding a newline. */
  out(text: string): void {
    this.stdout += text;
    this.context.onOutput?.('stdout', text);
  }

  err(text: string): void {
    if (text === '') return;
    this.stderr += text;
    this.context.onOutput?.('stderr', text);
  }

  line(text: string): void {
    this.out(`${text}\n`);
  }

  warn(text: string): void {
    this.err(`Warning: ${text}\n`);
  }

  /** Sends a request and prints the warnings in the response that it hasn't printed before. */
  *send<T = KubeObject>(request: Request, options?: RequestOptions): Process<T | Status> {
    const response: ApiResponse<T> = yield* this.client.send<T>(
      this.credential === undefined ? request : { ...request, credential: this.credential },
      { timeoutUs: this.context.requestTimeoutUs, ...options },
    );
    for (const warning of response.warnings ?? []) {
      if (warning.startsWith(kubeglassNote(''))) {
        this.context.onNote?.(warning);
        continue;
      }
      if (!this.serverWarnings.has(warning)) this.warn(warning);
      this.serverWarnings.add(warning);
    }
    if (WRITES.has(request.verb) && !request.subresource && !isStatusFailure(response.body))
      this.context.onWritten?.(response.body as KubeObject);
    return response.body;
  }

  /** Gets a non-resource URL. */
  fetch(path: string, accept?: string): Process<NonResourceResponse> {
    return this.client.fetch(path, accept, this.credential, this.context.requestTimeoutUs);
  }

  *get(mapping: Mapping, namespace: string, name: string): Process<KubeObject | Status> {
    return yield* this.send({ ...placeOf(mapping, namespace), verb: 'get', name });
  }

  *list(mapping: Mapping, namespace: string, query: Request['query'] = {}): Process<readonly KubeObject[] | Status> {
    const items: KubeObject[] = [];
    let token: string | undefined;
    do {
      const page = { limit: 500, ...query, ...(token ? { continue: token } : {}) };
      const reply = yield* this.send<KubeList>({ ...placeOf(mapping, namespace), verb: 'list', query: page });
      if (isStatusFailure(reply)) return reply;
      const list = reply as KubeList;
      for (const item of list.items)
        items.push(item.kind ? item : { ...item, apiVersion: apiVersionOf(mapping), kind: mapping.kind });
      token = list.metadata.continue;
    } while (token);
    return items;
  }

  *watch(
    mapping: Mapping,
    namespace: string,
    query: Request['query'],
    accept?: Request['accept'],
  ): Process<WatchAnswer | Status> {
    return yield* this.send<WatchAnswer>({ ...placeOf(mapping, namespace), verb: 'watch', query, accept });
  }
}

interface KubeList {
  readonly items: readonly KubeObject[];
  readonly metadata: { readonly continue?: string };
}

/** The part of a request that says which resource is meant. */
export function placeOf(
  mapping: Mapping,
  namespace: string,
): Pick<Request, 'group' | 'version' | 'resource' | 'namespace'> {
  const { group, version, resource, namespaced } = mapping;
  return { group, version, resource, namespace: namespaced && namespace !== '' ? namespace : undefined };
}
