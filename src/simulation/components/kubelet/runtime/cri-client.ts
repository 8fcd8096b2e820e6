import type { CriCallInspection } from '../../../../protocol/insides/kubelet.ts';
import { type CriCall, type CriError, isCriError } from '../../../contracts/cri.ts';
import { type Actor, isNetworkFailure, type Process } from '../../../engine/index.ts';

const CALL_TIMEOUT_US = 120_000_000;
/** The calls that start and stop pods. */
const LIFECYCLE: ReadonlySet<string> = new Set([
  'RunPodSandbox',
  'PullImage',
  'CreateContainer',
  'StartContainer',
  'StopContainer',
  'StopPodSandbox',
]);
const KEPT_CALLS = 24;
const SHOWN_CALLS = 4;

interface RecentCall {
  readonly method: string;
  readonly about: string;
  readonly atUs: number;
  result: CriCallInspection['result'];
}

/**
 * Calls the container runtime over its socket. If the runtime is down, calls return a CriError with code Unavailable.
 */
export class CriClient {
  private readonly self: Actor;
  private readonly runtime: () => Actor;
  private readonly socket: string;
  private readonly recent: RecentCall[] = [];

  constructor(self: Actor, runtime: () => Actor, socket: string) {
    this.socket = socket;
    this.self = self;
    this.runtime = runtime;
  }

  *call<T>(body: CriCall, about = '', timeoutUs = CALL_TIMEOUT_US): Process<T | CriError> {
    const noted = LIFECYCLE.has(body.method) ? this.note(body.method, about) : undefined;
    const reply = yield* this.self.engine.network.call<T | CriError>(
      this.self,
      this.runtime(),
      'cri',
      body.method,
      body,
      { kind: 'cri', about, timeoutUs },
    );
    if (noted) {
      noted.result = isNetworkFailure(reply) || isCriError(reply) ? 'failed' : 'done';
      this.self.touch();
    }
    if (!isNetworkFailure(reply)) return reply;
    if (reply.reason === 'timeout') return { error: 'context deadline exceeded', code: 'DeadlineExceeded' };
    return {
      error: `connection error: desc = "transport: Error while dialing: dial unix ${this.socket}: connect: connection refused"`,
      code: 'Unavailable',
    };
  }

  inspect(): CriCallInspection[] {
    const subject = this.recent.find(({ result }) => result === 'pending') ?? this.recent.at(-1);
    return this.recent
      .filter(({ about }) => about === subject?.about)
      .slice(-SHOWN_CALLS)
      .map(({ method, about, result, atUs }) => ({ method, atUs, pod: about.slice('pods/'.length), result }));
  }

  private note(method: string, about: string): RecentCall {
    const call: RecentCall = { method, about, result: 'pending', atUs: this.self.engine.nowUs };
    if (this.recent.push(call) > KEPT_CALLS) this.recent.shift();
    this.self.touch();
    return call;
  }
}

/** The error as gRPC prints it; the kubelet leaves out the code Unknown. Source: kubernetes v1.32 staging cri-client remote_image.go. */
export function errorText(error: CriError): string {
  return error.code === undefined ? error.error : rpcText(error);
}

/** Formats the error with its code, as for calls other than PullImage. */
export function rpcText(error: CriError): string {
  return `rpc error: code = ${error.code ?? 'Unknown'} desc = ${error.error}`;
}
