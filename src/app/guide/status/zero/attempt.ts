// Judges a run of "Get it to zero": powering off a node without failing a request.
import { isWorker, type ActionRecord } from '../../../../protocol/index.ts';
import { nameIn } from '../../../../read-cluster/objects.ts';
import { sumOf } from '../../../kit/traffic/request-outcomes.ts';
import type { Store } from '../../../state/index.ts';
import { retryIn, type Retry } from '../retry.ts';

/** Why a run doesn't count. `from` and `to` are requests per second. */
export type Flaw =
  | { readonly reason: 'load'; readonly from: number; readonly to: number }
  | { readonly reason: 'preparing'; readonly count: number }
  | { readonly reason: 'fault' | 'node' | 'repaired' | 'unfinished' | 'noUsers' | 'unchanged' };

export interface Attempt extends Pick<Retry, 'atUs' | 'failed' | 'first'> {
  /** What the user has done to prepare. */
  readonly changes: readonly ActionRecord[];
  /** The user hasn't acted yet. */
  readonly pending: boolean;
  /** The first fault, which ends the preparation. */
  readonly fault?: ActionRecord | undefined;
  /** Before the fault, only a lower load is a flaw, and it can still be raised again. */
  readonly flaw?: Flaw | undefined;
  readonly outcome?: 'won' | 'lost' | 'void' | undefined;
  readonly closed?: 'card' | 'verdict' | undefined;
}

const isFault = ({ kind, params }: ActionRecord): boolean =>
  params['fault'] !== undefined && params['standIn'] === undefined && !/^(add-node|node-repair|start)$/.test(kind);

/** A Service's load that was lower than at the start of the run, when the fault came or while it was judged. */
function loweredLoad(since: readonly ActionRecord[], fault: ActionRecord | undefined): Flaw | undefined {
  const loads = since.filter(({ kind, atUs }) => kind === 'load' && atUs <= (fault?.closedUs ?? Infinity));
  for (const load of loads) {
    const own = loads.filter(({ subjects }) => subjects[0] === load.subjects[0]);
    const isReplaced = own.some(({ id }) => id > load.id && id < (fault?.id ?? Infinity));
    const [from, to] = [Number(own[0]!.params['from']), Number(load.params['to'])];
    if (!isReplaced && to < from) return { reason: 'load', from, to };
  }
  return undefined;
}

/** What is wrong with the fault itself, which is known at once. */
function wrongFault({ world }: Store, fault: ActionRecord, changes: readonly ActionRecord[]): Flaw | undefined {
  if (!/^(power-off|shutdown)$/.test(String(fault.params['fault']))) return { reason: 'fault' };
  const isSpare = (node: string): boolean => {
    const machine = world.get('machines', nameIn(node));
    const isNew = changes.some(({ kind, subjects }) => kind === 'add-node' && subjects.includes(node));
    return isNew || (machine !== undefined && !isWorker(machine));
  };
  return fault.kind !== 'node-failure' || fault.subjects.every(isSpare) ? { reason: 'node' } : undefined;
}

/** Why a finished run without a failed request is no win. */
function hollowWin({ result, requests, params }: ActionRecord, changes: readonly ActionRecord[]): Flaw | undefined {
  if (result!.outcome !== 'done') return { reason: result!.outcome === 'repaired' ? 'repaired' : 'unfinished' };
  if (!requests?.answered) return { reason: 'noUsers' };
  const isPrepared = changes.some(({ kind }) => kind !== 'load') || params['fault'] === 'shutdown';
  return isPrepared ? undefined : { reason: 'unchanged' };
}

/** The run of the challenge at `nowUs`, or whether the user went back to stop a component and hasn't acted since. */
export function retryFacts(
  store: Store,
  actions: readonly ActionRecord[],
  nowUs: number,
): { readonly retry?: Attempt; readonly invitesPull?: boolean } {
  const retry = retryIn(store);
  if (!retry || nowUs < retry.atUs - 1) return {};
  const { goal, atUs, failed, first } = retry;
  const since = actions.filter((action) => action.atUs >= atUs - 1);
  const pending = since.length === 0;
  if (goal === 'pull') return { invitesPull: pending };
  const fault = since.find(isFault);
  // The user has returned to the future that they rewound from.
  if (fault?.atUs === atUs) return {};
  const changes = since.filter(({ id }) => id < (fault?.id ?? Infinity));
  const run = { atUs, failed, first, changes, pending, fault };
  if (!fault) return { retry: { ...run, flaw: loweredLoad(since, fault) } };
  const [, count] = sumOf(store.tallies.between(atUs, fault.atUs));
  const isOver = fault.closedUs !== undefined;
  const isClean = isOver && !fault.requests?.failed;
  const flaw =
    wrongFault(store, fault, changes) ??
    loweredLoad(since, fault) ??
    (count > 0 ? ({ reason: 'preparing', count } as const) : undefined) ??
    (isClean ? hollowWin(fault, changes) : undefined);
  const outcome = flaw ? 'void' : isClean ? 'won' : isOver ? 'lost' : undefined;
  const closed = retry.closed?.faultUs === fault.atUs ? retry.closed.part : undefined;
  return { retry: { ...run, flaw, outcome, closed } };
}

/** Whether the guide is still about the run, because the fault has come, and its `action` came before that was judged. */
export const isAboutRun = ({ fault }: Attempt, action: ActionRecord | undefined): boolean =>
  !!fault && !!action && action.atUs <= (fault.closedUs ?? Infinity);
