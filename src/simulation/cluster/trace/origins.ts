import type { SimulationCommand } from '../../../protocol/commands/commands.ts';
import type { Engine, Origin, SpanId } from '../../engine/index.ts';

/** Traces the code that is running back to the logged commands that caused it. Doesn't affect the simulation. */
export class Origins {
  /** The command that is being executed. */
  current: Origin | undefined;
  /** By the span at the start of a chain of causes. */
  private readonly byRoot = new Map<SpanId, Origin>();
  /** By call number, for connections (exec, attach) that may receive more input. */
  private readonly byCall = new Map<number, Origin>();
  private lastLookup: { readonly span: SpanId; readonly origin: Origin | undefined } | undefined;
  private readonly engine: Engine;

  constructor(engine: Engine) {
    this.engine = engine;
  }

  /** Calls `execute` for the command at `index` in the log. */
  track(index: number, command: SimulationCommand, execute: () => void): void {
    const { trace } = this.engine;
    const origin: Origin = { commands: [index] };
    const firstSpan = trace.next;
    if (command.type === 'api' && 'verb' in command.request && command.request.verb === 'connect')
      this.byCall.set(command.call, origin);
    // In an interactive session the last input is responsible, not the request that opened the session.
    const connection = command.type === 'input' && command.data !== null && this.byCall.get(command.call);
    if (connection) connection.commands = origin.commands;
    this.current = origin;
    execute();
    this.current = undefined;
    const kind = trace.kindOf(firstSpan);
    if ((kind === 'command' || kind === 'fault') && !this.byRoot.has(firstSpan)) this.byRoot.set(firstSpan, origin);
  }

  /** Records that the running task has started a chain of causes. */
  addRoot(span: SpanId): void {
    const origin = this.engine.task?.origin;
    if (origin) this.byRoot.set(span, origin);
  }

  /** Log indexes of the commands that caused the running code. Undefined if none did, or if the trace no longer goes back that far. */
  cause(): readonly number[] | undefined {
    const { span, task, trace } = this.engine;
    if (this.lastLookup?.span !== span)
      this.lastLookup = { span, origin: this.byRoot.get(trace.chain(span).at(-1)?.id ?? 0) };
    return (this.lastLookup.origin ?? task?.origin ?? this.current)?.commands;
  }
}
