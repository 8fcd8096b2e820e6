export * from './actor.ts';
export { isNetworkFailure, NetworkFailure, Stream, type NetworkFailureReason } from './connection.ts';
export { type Deadline } from './deadlines.ts';
export { Engine, type EngineOptions } from './engine.ts';
export { Future, Signal } from './future.ts';
export { invariant, InvariantViolation, SimulationCrash, type CrashSite } from './invariant.ts';
export { type CallOptions, type NetworkPlace } from './network.ts';
export { powerOff, powerOn } from './power.ts';
export { relay } from './relay.ts';
export { sleep, Task, type Origin, type Process, type Wait, type Waitable } from './process.ts';
export { type QueueEntry, type Runnable } from './queue.ts';
export { runAll } from './run-all.ts';
export { RandomSource, RandomStream } from './random.ts';
export { type Draw, Naming, type NamingWay } from './naming.ts';
export { defaultNetworkOptions, type Latency, type NetworkOptions } from './route.ts';
export {
  isMessage,
  Trace,
  type MarkKind,
  type MarkSpan,
  type MessageFate,
  type MessageKind,
  type MessageSpan,
  type Span,
  type SpanId,
  type WhyParams,
} from './trace.ts';
export { withFields } from './with-fields.ts';
