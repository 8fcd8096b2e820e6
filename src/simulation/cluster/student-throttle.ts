import type { Engine, Process } from '../engine/index.ts';

const INTERVAL_US = 200_000;
const BURST = 30;

/** For each student, when their whole burst is available again. */
const refilledAtUs = new WeakMap<Engine, Map<string, number>>();

/** Lets a student's terminals and pods start kubectl 5 times per virtual second, so that a loop can't slow the class. */
export function* throttle(engine: Engine, student: string): Process<void> {
  const students = refilledAtUs.get(engine) ?? new Map<string, number>();
  refilledAtUs.set(engine, students);
  const nextUs = (): number => Math.max(students.get(student) ?? 0, engine.nowUs) + INTERVAL_US;
  while (nextUs() - engine.nowUs > BURST * INTERVAL_US) yield INTERVAL_US;
  students.set(student, nextUs());
}
