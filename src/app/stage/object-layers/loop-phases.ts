import type { ApiRequestReading } from '../../../protocol/index.ts';
import { isRefusal } from './facts.ts';
import { definitionOf } from './choose-layer.ts';

export interface Phase {
  readonly name: 'observe' | 'compare' | 'act' | 'wait';
  /** What it sent in the latest pass. */
  readonly request: ApiRequestReading | undefined;
  /** The verb of its oldest request, which may be from an earlier pass. */
  readonly earlier: string | undefined;
  readonly isCurrent: boolean;
}

/** A pod that has sent nothing for this long is waiting, in virtual time. */
const BUSY_US = 1_000_000;

/**
 * Sorts a pod's requests, given newest first, into the phases of a control loop. A pass starts when it reads the custom
 * resources, whose `definitions` are given as keys.
 */
export function loopPhases(
  requests: readonly ApiRequestReading[],
  definitions: readonly string[],
  nowUs: number,
): Phase[] {
  const phaseOf = (request: ApiRequestReading): Phase['name'] =>
    !/^(get|list|watch)$/.test(request.verb)
      ? 'act'
      : definitions.includes(definitionOf(request))
        ? 'observe'
        : 'compare';
  const reads = requests.filter((request) => phaseOf(request) === 'observe');
  const start = reads.find(({ verb }) => verb !== 'get') ?? reads[0];
  const pass = requests.filter(({ atUs }) => atUs >= (start?.atUs ?? 0));
  const phases = (['observe', 'compare', 'act', 'wait'] as const).map((name) => {
    const own = pass.filter((request) => phaseOf(request) === name);
    const earlier = requests.findLast((request) => phaseOf(request) === name)?.verb;
    return { name, earlier, request: own.find(isRefusal) ?? own.at(-1) };
  });
  // A write often reads its object first, which doesn't take the loop back a phase.
  const isBusy = pass.some(({ atUs }) => nowUs - atUs < BUSY_US);
  const current = isBusy ? phases.findLast(({ request }) => request) : phases.at(-1);
  return phases.map((phase) => ({ ...phase, isCurrent: phase === current }));
}
