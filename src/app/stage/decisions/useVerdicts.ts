import { createContext, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { startOf, type Amounts, type MarkRecord, type SchedulingDecision } from '../../../protocol/index.ts';
import { isReady } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { isJustImported } from '../../state/queries/actions.ts';
import { detailsOf, type Store, useAppStore } from '../../state/index.ts';
import { isTaught, useStageValue } from '../../kit/steps/useShownAction.ts';
import { shownTrips } from '../../kit/steps/travelers.ts';
import { useDecision, useIsCurrent } from './useActivity.ts';
import { verdictsOf, type SchedulerVerdict } from './verdicts.ts';

export interface Verdicts {
  readonly byNode: ReadonlyMap<string, SchedulerVerdict>;
  /** The requests of the pod, as long as it has no node. */
  readonly pending: Amounts | undefined;
}

export const VerdictsContext = createContext<Verdicts | undefined>(undefined);

/** Decisions by their marks. The scheduler keeps only its last attempts, so the past can't ask for them again. */
const decisions = new WeakMap<MarkRecord, SchedulingDecision | null>();

/** Resolves to null if the scheduler has made another attempt for the pod since. */
async function fetchDecision(
  { session }: Store,
  { actor, about, atUs }: MarkRecord,
): Promise<SchedulingDecision | null> {
  const pod = about.slice('pods/'.length) as `${string}/${string}`;
  const decision = await detailsOf(session, 'kube-scheduler', actor, pod);
  return decision && decision.atUs <= atUs ? decision : null;
}

const bindings = new WeakMap<Store, MarkRecord>();

/** A stand-in for the mark of a binding that is still traveling, so that the verdicts come before the pod leaves. */
function bindingOf(store: Store, recorded: MarkRecord | undefined): MarkRecord | undefined {
  const trip = shownTrips(store).find(({ cargo }) => cargo.type === 'binding');
  if (!trip || (recorded?.about === trip.key && recorded.atUs >= startOf(trip))) return undefined;
  const [{ id, key: about }, { from: actor, sentUs: atUs }] = [trip, trip.legs[0]!];
  if (bindings.get(store)?.id !== id)
    bindings.set(store, { id, cause: 0, kind: 'why', actor, method: 'kube-scheduler.bound', about, atUs, params: {} });
  return bindings.get(store);
}

/** The scheduler's verdicts for its latest pod, while that is Pending or the scheduler is `marked`. A lesson keeps them until it's Ready. */
export function useVerdicts(marked?: string): Verdicts | undefined {
  const store = useAppStore();
  const recorded = useDecision('scheduler');
  const latest = useStageValue((page) => bindingOf(page, recorded)) ?? recorded;
  const isKept = useStageValue(isTaught) || marked === latest?.actor;
  const current = useIsCurrent(latest) && isKept;
  const pod = useStore(store.world.cell('objects', latest?.about ?? ''));
  const pending = pod !== undefined && !nodeNameOf(pod);
  const isSelected = useStore(store.selection, ({ selected }) => selected?.key === latest?.about);
  // A pod that was imported as Pending would mark every node as failing for as long as it waits.
  const isNews = latest !== undefined && (isSelected || !isJustImported(store.world, latest.atUs));
  const wanted =
    isNews &&
    pod &&
    latest?.method !== 'kube-scheduler.preempted' &&
    (pending || (current && !isReady(pod) && pod.pod?.restarts === 0));
  const mark = wanted ? latest : undefined;
  const [, setAnswered] = useState<MarkRecord>();
  useEffect(() => {
    if (!mark || decisions.has(mark)) return;
    fetchDecision(store, mark).then(
      (decision) => {
        decisions.set(mark, decision);
        setAnswered(mark);
      },
      // The session was replaced before it answered, and this mark with it.
      () => undefined,
    );
  }, [store, mark]);
  // The recorded mark takes over from its stand-in, whose answer is the same.
  const standIn = bindings.get(store);
  const decision =
    mark &&
    (decisions.get(mark) ??
      (standIn?.about === mark.about && mark.method === standIn.method ? decisions.get(standIn) : undefined));
  const requests = pending ? pod.pod?.requests : undefined;
  return useMemo(
    () => (decision ? { byNode: verdictsOf(decision), pending: requests } : undefined),
    [decision, requests],
  );
}
