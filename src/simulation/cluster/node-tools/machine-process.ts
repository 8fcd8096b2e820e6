import { Actor, type Engine, Future, type Machine, type Process } from '../../engine/index.ts';

const KILLED = 137;

/** Runs a program as a process of a machine, which speaks for itself. Answers its exit code; it ends with the machine, and when nobody waits for it. */
export function* runOn(
  engine: Engine,
  machine: Machine,
  name: string,
  program: (self: Actor) => Process<number>,
): Process<number> {
  const ended = new Future<number>();
  const actor = new Actor(engine, machine, name, function* (self) {
    ended.resolve(yield* program(self));
  });
  actor.onStop = () => ended.resolve(KILLED);
  actor.start();
  try {
    return yield* ended.wait();
  } finally {
    actor.onStop = undefined;
    actor.crash();
    machine.actors.splice(machine.actors.indexOf(actor), 1);
  }
}
