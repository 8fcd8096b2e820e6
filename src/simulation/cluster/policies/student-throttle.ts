import type { Engine, Process } from '../../engine/index.ts';

/** Per virtual second, after a burst of six seconds' worth. */
const RATES = { kubectl: 5, request: 25 };
const BURST_US = 6_000_000;
/** A canceled command doesn't give its turn back, so the queue must not grow without limit. */
const MAX_WAIT_US = 30_000_000;

/** By student and activity, when the whole burst is available again. */
const refilledAtUs = new WeakMap<Engine, Map<string, number>>();

type Activity = keyof typeof RATES;

/** Reserves a student's next turn, and returns how long to wait for it in µs. */
export function takeTurn(engine: Engine, student: string, activity: Activity): number {
  const times = refilledAtUs.get(engine) ?? new Map<string, number>();
  const key = `${student} ${activity}`;
  const queuedUs = Math.max(times.get(key) ?? 0, engine.nowUs) + 1_000_000 / RATES[activity];
  const nextUs = Math.min(queuedUs, engine.nowUs + BURST_US + MAX_WAIT_US);
  refilledAtUs.set(engine, times.set(key, nextUs));
  return Math.max(0, nextUs - engine.nowUs - BURST_US);
}

/** Waits for a student's next turn to run kubectl or send a request, so that their loops can't slow a whole class. */
export function* throttle(engine: Engine, student: string, activity: Activity): Process<void> {
  const delayUs = takeTurn(engine, student, activity);
  if (delayUs > 0) yield delayUs;
}
