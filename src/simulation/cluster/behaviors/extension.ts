import type { Behavior } from '../../../protocol/behaviors/behavior.ts';
import { value } from '../../apimachinery/quantity.ts';
import type { AttachedExtension, ProgramExtension } from '../../contracts/image-overrides.ts';
import type { HttpAnswer, HttpRequest, ProgramDescription, ProgramIo } from '../../contracts/programs.ts';
import { MAX_QUEUE_US } from '../../contracts/queue-timeout.ts';
import { Call, type Waiting } from './call.ts';
import { expand, variableOf } from './variables.ts';
import { callsOf } from '../../../protocol/behaviors/behavior-fields.ts';

const SECOND_US = 1_000_000;
const GROWTH_STEP_US = 5 * SECOND_US;
/** A guess that no request has tried for this long is tried anyway, so that every tier shows whether it's connected. */
const CHECK_US = 5 * SECOND_US;
/** The longest chain of calls. */
const MAX_DEPTH = 16;
/** The most requests that can wait for their calls at once. */
const MAX_OPEN_CALLS = 200;

/**
 * Adds a behavior to a stand-in or to a simulated server.
 * Differs: an application with a behavior makes the same calls for every path, one after another, and never retries.
 * A call that isn't HTTP only opens a connection. A request that would wait more than 2 seconds for a CPU gets a 503.
 */
export function extensionOf(behavior: Behavior, workload: string, isStandIn: boolean): ProgramExtension {
  return {
    settings: behavior,
    prepare: (io) => prepare(io, behavior),
    attach: (io, program) => new Application(io, program, behavior, { workload, isStandIn }),
  };
}

/** A task gets no requests, so it makes its calls once. */
function* prepare(io: ProgramIo, behavior: Behavior): Waiting<number | undefined> {
  const { requiresEnv = [], startupSeconds = 0, errorRate } = behavior;
  const missing = requiresEnv.filter((name) => !variableOf(io, name));
  for (const name of missing) io.print(`error: the environment variable ${name} is required, but it isn't set`);
  if (missing.length > 0) return 1;
  const startupUs = Math.round(startupSeconds * SECOND_US);
  if (startupUs > 0) yield io.startServer?.(startupUs) ?? startupUs;
  if (!io.spec.isTask) return undefined;
  for (const spec of callsOf(behavior)) {
    const failure = spec.guessedFrom === undefined ? yield* new Call(io, spec).send(1, io.spec.podName) : undefined;
    if (failure) return (io.print(`error: ${failure}`), 1);
  }
  return failsByChance(io, errorRate) ? (io.print(`error: ${chanceText(errorRate)}`), 1) : undefined;
}

const failsByChance = (io: ProgramIo, rate = 0): boolean => rate > 0 && io.random(1_000_000) < rate * 1_000_000;
const chanceText = (rate?: number): string => `simulated failure (errorRate is ${rate})`;

class Application implements AttachedExtension {
  readonly requestCpuUs: number | undefined;
  readonly tasks: Waiting<void>[];
  private readonly io: ProgramIo;
  private readonly errorRate: number | undefined;
  private readonly calls: readonly Call[];
  private readonly response: HttpAnswer | undefined;
  /** Its entry in the `Via` header. Replicas share it. */
  private readonly name: string;
  private openCalls = 0;

  constructor(
    io: ProgramIo,
    program: ProgramDescription,
    behavior: Behavior,
    { workload, isStandIn }: { readonly workload: string; readonly isStandIn: boolean },
  ) {
    const { cpuMsPerRequest, response, port } = behavior;
    this.io = io;
    this.name = `1.1 ${workload} (${io.spec.image})`;
    this.errorRate = behavior.errorRate;
    this.requestCpuUs = cpuMsPerRequest === undefined ? undefined : Math.max(1, Math.round(cpuMsPerRequest * 1_000));
    this.calls = (io.spec.isTask ? [] : callsOf(behavior))
      .map((spec) => new Call(io, spec))
      .filter((call) => !call.isObsolete);
    this.tasks = [
      holdMemory(io, Math.max(0, value(behavior.memory) - program.memoryBytes), value(behavior.memoryGrowthPerMinute)),
      ...this.calls.filter((call) => call.isGuess).map((call) => this.check(call)),
    ];
    if (isStandIn && response) this.response = { status: 200, body: expand(io, response).replace(/\n?$/, '\n') };
    if (!isStandIn && (response || port))
      io.print(`Kubeglass: ${io.spec.image} runs its own program, so a behavior's port and response don't apply.`);
  }

  *intercept(request: HttpRequest, queue: (maxWaitUs: number) => number | undefined): Waiting<HttpAnswer | undefined> {
    const before = request.headers?.['via'];
    if (before?.includes(this.name)) return this.fail(request, 508, 'the calls form a cycle');
    if (before && before.split(',').length >= MAX_DEPTH)
      return this.fail(request, 508, `the chain has more than ${MAX_DEPTH} calls`);
    const busyUs = queue(MAX_QUEUE_US);
    yield busyUs ?? MAX_QUEUE_US;
    if (busyUs === undefined) return this.fail(request, 503, 'overloaded: the request waited 2s for a CPU');
    if (this.openCalls >= MAX_OPEN_CALLS) return this.fail(request, 503, 'too many calls are waiting for a response');
    this.openCalls++;
    try {
      for (const call of this.calls) {
        const failure = yield* call.send(request.requests, before ? `${before}, ${this.name}` : this.name);
        if (failure) return this.fail(request, 500, failure);
      }
    } finally {
      this.openCalls--;
    }
    return failsByChance(this.io, this.errorRate) ? this.fail(request, 500, chanceText(this.errorRate)) : this.response;
  }

  private fail({ method, path, requests }: HttpRequest, status: number, reason: string): HttpAnswer {
    this.io.print(`error: ${method} ${path} ${status}: ${reason}${requests > 1 ? ` (${requests} requests)` : ''}`);
    return { status, body: `${this.io.spec.podName}: ${reason}\n` };
  }

  private *check(call: Call): Waiting<void> {
    for (;;) {
      yield CHECK_US;
      const failure = this.io.nowUs() - call.triedUs >= CHECK_US ? yield* call.send(1, this.name) : undefined;
      if (failure) this.io.print(`error: ${failure}`);
    }
  }
}

function* holdMemory(io: ProgramIo, bytes: number, bytesPerMinute: number): Waiting<void> {
  if (bytes + bytesPerMinute === 0) return;
  // The container is seen to start before it can be OOMKilled.
  yield SECOND_US / 4;
  for (let ageUs = 0; ageUs === 0 || bytesPerMinute > 0; ageUs += GROWTH_STEP_US) {
    io.useMemory(bytes + Math.floor((bytesPerMinute * ageUs) / (60 * SECOND_US)));
    yield GROWTH_STEP_US;
  }
}
