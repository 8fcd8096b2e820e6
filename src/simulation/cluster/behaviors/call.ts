import type { BehaviorCall } from '../../../protocol/behaviors/behavior.ts';
import { type CallAddress, parseCallAddress } from '../../../protocol/behaviors/call-address.ts';
import type { HostNote, ProgramIo, ProgramWait, RequestHeaders } from '../../contracts/programs.ts';
import { ADDRESS_TYPES, resolve } from '../../userland/tools/resolver.ts';
import { expand, variableOf } from './variables.ts';

export type Waiting<T> = Generator<ProgramWait, T, unknown>;

/** A lookup and a connection time out sooner than an HTTP request, so that the error reaches the first caller. */
const [CONNECT_US, RESPONSE_US] = [2_000_000, 5_000_000];
const DNS_CACHE_US = 1_000_000;
/** With `keepAlive`, requests share an open connection for this long. */
const REUSE_US = 1_000_000;

const ERRORS = { refused: 'connection refused', 'no-route': 'no route to host', timeout: 'timed out' } as const;

/** One of a behavior's calls, from one container. */
export class Call {
  readonly isGuess: boolean;
  /** When it was last started. */
  triedUs = -Infinity;
  private readonly io: ProgramIo;
  private readonly spec: BehaviorCall;
  private readonly target: CallAddress | undefined;
  private ip: string | undefined;
  private expiresUs = 0;
  private connectedUs = -Infinity;
  private turn = 0;
  private dnsTurn = 0;

  constructor(io: ProgramIo, spec: BehaviorCall) {
    const { address, guessedFrom } = spec;
    const target = parseCallAddress(expand(io, address));
    this.io = io;
    this.spec = spec;
    this.isGuess = guessedFrom !== undefined;
    this.target = target && this.isGuess ? { host: target.host, port: target.port } : target;
    if (!this.isObsolete) io.noteHost?.({ host: target?.host ?? address, port: target?.port, guessedFrom });
  }

  /** A guess ends with the variable that it came from. */
  get isObsolete(): boolean {
    return this.isGuess && !this.target;
  }

  /** Makes the call for a batch of requests. Returns a line for the log if it fails. */
  *send(requests: number, via: string): Waiting<string | undefined> {
    const { io, target } = this;
    this.triedUs = io.nowUs();
    if (!target) return this.failure(this.addressProblem());
    if (this.triedUs - this.connectedUs < REUSE_US) return undefined;
    if (this.triedUs >= this.expiresUs) {
      const problem = yield* this.lookUp(target.host, requests);
      if (problem) return this.failure(problem);
    }
    const { host, port, path, isSecure } = target;
    const batch: RequestHeaders | undefined = requests > 1 ? { requests, turn: this.turn++ } : undefined;
    const answer = yield* path === undefined
      ? io.request(this.ip!, port, 'TCP', '', CONNECT_US, false, batch)
      : io.request(this.ip!, port, 'HTTP', path, RESPONSE_US, isSecure, {
          ...batch,
          host: port === (isSecure ? 443 : 80) ? host : `${host}:${port}`,
          headers: { via },
        });
    if (answer.outcome !== 'open') {
      this.expiresUs = Math.min(this.expiresUs, io.nowUs() + DNS_CACHE_US);
      return this.failure(ERRORS[answer.outcome]);
    }
    if (path === undefined && this.spec.keepAlive) this.connectedUs = io.nowUs();
    if (path === undefined) return undefined;
    if (!answer.http) return this.failure("the response isn't HTTP");
    const { status, notes = [] } = answer.http;
    return status < 400 ? undefined : this.failure([`status ${status}`, ...notes].join(': '));
  }

  private *lookUp(host: string, requests: number): Waiting<string | undefined> {
    const { io } = this;
    let problem = 'no such host';
    const noteHost = (note: HostNote): void => {
      if ('problem' in note && note.problem === 'no-dns') problem = "the DNS server didn't answer";
      io.noteHost?.(note);
    };
    const isCached = this.spec.dnsCache !== false;
    // Each query stands for those of the whole batch.
    const request: ProgramIo['request'] = (server, port, protocol, question, timeoutUs) =>
      io.request(server, port, protocol, question, timeoutUs, false, {
        requests: ADDRESS_TYPES.length * requests,
        turn: this.dnsTurn++,
      });
    const noteLookup: ProgramIo['noteLookup'] = (note) => io.noteLookup?.(note, requests);
    const ip = yield* resolve({ ...io, noteHost, ...(!isCached && { request, noteLookup }) }, host, CONNECT_US);
    if (ip === undefined) return `lookup ${host}: ${problem}`;
    this.ip = ip;
    if (isCached) this.expiresUs = this.spec.keepAlive ? Infinity : io.nowUs() + DNS_CACHE_US;
    return undefined;
  }

  /** Doesn't quote a variable's value, which may hold a password. */
  private addressProblem(): string {
    const { address } = this.spec;
    this.io.noteHost?.({ host: address, problem: 'no-address' });
    const unset = [...address.matchAll(/\$\(([^()]*)\)/g)].find(([, name]) => !variableOf(this.io, name!));
    return unset ? `${unset[1]} isn't set` : 'the address must be a URL or HOST:PORT';
  }

  private failure(reason: string): string {
    const { target, spec } = this;
    const guess = this.isGuess ? ` (Kubeglass guessed this call from ${spec.guessedFrom})` : '';
    return `call to ${target ? `${target.host}:${target.port}` : spec.address} failed: ${reason}${guess}`;
  }
}
