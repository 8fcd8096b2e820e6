import { getOrInsert } from '../../../protocol/collections.ts';
import type { ApiCommand } from '../../../protocol/commands/commands.ts';
import type {
  ApiRequest,
  ApiResponse,
  NonResourceRequest,
  NonResourceResponse,
  WatchEvent,
} from '../../apimachinery/request.ts';
import { Client, type WatchAnswer } from '../../client-go/index.ts';
import { type Actor, isNetworkFailure, type Process, type Stream } from '../../engine/index.ts';

/** The response to an external request. Code 0 means that kube-apiserver couldn't be reached. */
export type ApiAnswer = ApiResponse<unknown> | NonResourceResponse;

/** Receives the response to an external request, in virtual time. For a watch, events follow until `onEnd`. */
export interface ApiSink {
  onAnswer(answer: ApiAnswer): void;
  onEvent(event: WatchEvent): void;
  onEnd(): void;
}

/**
 * How requests from a real client, such as kubectl over HTTP, enter the simulation: the `users/kubectl` actor sends
 * them.
 */
export interface Callers {
  readonly kubectl: Actor;
  /** Opens a connection to an API server. */
  readonly connect: () => () => Actor;
}

const noSink: ApiSink = { onAnswer: () => {}, onEvent: () => {}, onEnd: () => {} };
const TIMEOUT_US = 60_000_000;

/**
 * The requests that a host received for kube-apiserver, by call number. A replay makes the same requests without sinks.
 */
export class ApiCalls {
  private readonly sinks = new Map<number, ApiSink>();
  private readonly statusListeners = new Map<number, (code: number) => void>();
  private readonly open = new Map<number, Stream | undefined>();
  private readonly clients = new Map<string, Client>();
  private readonly callers: Callers;

  constructor(callers: Callers) {
    this.callers = callers;
  }

  /** Registers the sink for a call. Call this before `place`. */
  listen(call: number, sink: ApiSink): void {
    this.sinks.set(call, sink);
  }

  /** If the request is a write, the listener gets its status code before the sink does. Call this before `place`. */
  onWriteStatus({ call, request }: ApiCommand, listener: (code: number) => void): void {
    if (isWrite(request)) this.statusListeners.set(call, listener);
  }

  /** Whether the call's client is still waiting for a response or for events. */
  isOpen(call: number): boolean {
    return this.open.has(call);
  }

  /** Sends the request. A write gets a mark in the trace, which is the cause of everything that follows from it. */
  place({ call, request }: ApiCommand): void {
    const { kubectl } = this.callers;
    const { engine } = kubectl;
    const outer = engine.span;
    const sink = this.sinks.get(call) ?? noSink;
    this.sinks.delete(call);
    this.open.set(call, undefined);
    engine.span = isWrite(request)
      ? engine.trace.mark(0, 'command', 'users/you', nameOf(request), aboutOf(request), engine.nowUs).id
      : 0;
    kubectl.start();
    kubectl.spawn('path' in request ? this.discover(call, request, sink) : this.exchange(call, request, sink));
    engine.span = outer;
  }

  /** Sends the client's input over an open connection. `null` ends the input. */
  sendInput(call: number, data: string | null): void {
    this.open.get(call)?.tell('request', 'input', '', data);
  }

  /** Handles a client's disconnect: a watch ends, and a pending response is discarded. */
  hangUp(call: number): void {
    this.open.get(call)?.close();
    this.open.delete(call);
  }

  private *discover(call: number, request: NonResourceRequest, sink: ApiSink): Process<void> {
    const { kubectl, connect } = this.callers;
    const reply = yield* kubectl.engine.network.call<NonResourceResponse>(
      kubectl,
      connect()(),
      'discovery',
      `get ${request.path}`,
      request,
      { timeoutUs: TIMEOUT_US },
    );
    this.open.delete(call);
    sink.onAnswer(isNetworkFailure(reply) ? { code: 0, body: reply.reason } : reply);
  }

  private *exchange(call: number, request: ApiRequest, sink: ApiSink): Process<void> {
    const reply = yield* this.clientOf(request).send<unknown>(request, { timeoutUs: TIMEOUT_US });
    const stream = (reply.body as Partial<WatchAnswer> | undefined)?.stream;
    if (stream === undefined) this.open.delete(call);
    this.statusListeners.get(call)?.(reply.code);
    this.statusListeners.delete(call);
    sink.onAnswer(reply);
    if (stream !== undefined) this.follow(call, stream, sink);
  }

  private follow(call: number, stream: Stream, sink: ApiSink): void {
    if (!this.open.has(call)) return stream.close();
    this.open.set(call, stream);
    stream.onMessage = (event) => sink.onEvent(event as WatchEvent);
    stream.onClose = () => {
      this.open.delete(call);
      sink.onEnd();
    };
  }

  /** Returns the client for a user and user agent. It has no rate limit, because the real client has its own. */
  private clientOf({ user, userAgent }: ApiRequest): Client {
    const key = `${user}\n${userAgent}`;
    return getOrInsert(
      this.clients,
      key,
      () => new Client(this.callers.kubectl, this.callers.connect(), { user, userAgent, qps: -1 }),
    );
  }
}

const isWrite = (request: ApiCommand['request']): request is ApiRequest =>
  'verb' in request && request.verb !== 'get' && request.verb !== 'list' && request.verb !== 'watch';

function nameOf({ verb, resource, subresource }: ApiRequest): string {
  return `${verb} ${subresource ? `${resource}/${subresource}` : resource}`;
}

function aboutOf({ resource, namespace, name, body }: ApiRequest): string {
  const named = name ?? (body as { metadata?: { name?: string } } | undefined)?.metadata?.name ?? '';
  return namespace ? `${resource}/${namespace}/${named}` : `${resource}/${named}`;
}
