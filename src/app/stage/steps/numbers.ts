// Which header gets the number of each step of "What happened".
import { createContext, useMemo } from 'react';
import { createStore } from 'zustand/vanilla';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { useLanguage } from '../../i18n/index.ts';
import { useAppStore, type World } from '../../state/index.ts';
import type { Layout } from '../layout/layout.ts';
import { placeOf } from '../layout/route.ts';
import { doneSteps, isBlocked, isRepeating, type ListedStep } from '../../kit/steps/steps.ts';
import { nextActorOf } from '../../kit/steps/under-way.ts';
import { shownAction, useStageValue } from '../../kit/steps/useShownAction.ts';
import { useStepSelection } from '../../kit/steps/useStepSelection.ts';

export interface StepNumber {
  readonly number: number;
  /** An actor's ID, a node's key, or `FOLDED_BAR`. */
  readonly header: string;
  /** Undefined while the step is still awaited. */
  readonly step: ListedStep | undefined;
  /** Whether an earlier header has the same number. */
  readonly isCopy: boolean;
  readonly isCurrent: boolean;
}

interface Numbers {
  readonly all: readonly StepNumber[];
  readonly selected?: ListedStep | undefined;
  /** Whether the stage is still on its way to the selected step's moment. */
  readonly isMoving?: boolean;
  readonly toggle: (id: string) => void;
}

export const NumbersContext = createContext(createStore<Numbers>()(() => ({ all: [], toggle: () => undefined })));

/** The header of a folded control plane, which stands for its components and for kubectl. */
export const FOLDED_BAR = 'control-plane';

/** A node's header also stands for its daemons and its pods. Undefined if the actor isn't on the stage. */
function headerOf(actor: string, { folded, cloud, nodes }: Layout, world: World): string | undefined {
  const { machine, component } = placeOf(actor);
  if (machine === 'users' && component !== 'kubectl') return 'users/traffic';
  if (!/^(nodes|pods)$/.test(machine) && /^(etcd|kubectl|kube-(?!proxy)|cloud-|cluster-)/.test(component))
    return folded && !cloud?.clients.some(({ id }) => id === component) ? FOLDED_BAR : actor;
  const pod = machine === 'pods' && world.object(actor);
  const node = pod ? nodeNameOf(pod) : machine === 'nodes' ? component : machine;
  const hasBar = !folded && component !== 'kube-proxy' && world.get('machines', node)?.role === 'control-plane';
  return nodes.has(node) || hasBar ? `nodes/${node}` : undefined;
}

/** The value for `NumbersContext`. The current step's number is amber only in the header of the `marked` actor. */
export function useNumbers(layout: Layout, marked: string | undefined): Numbers {
  const language = useLanguage();
  const { isInClass, world } = useAppStore();
  const moment = useStageValue(({ stepView }) => stepView.moment);
  const action = useStageValue((store) => moment?.action ?? shownAction(store, 'steps'));
  const next = useStageValue((store) => (moment ? undefined : nextActorOf(store, action)));
  const steps = useMemo(
    () => (action ? doneSteps(action, { language, hidesNames: isInClass }) : []),
    [action, language, isInClass],
  );
  const [id, toggle] = useStepSelection(action?.id ?? 0, steps);
  return useMemo(() => {
    const selected = steps.find((step) => step.id === id);
    const actors = [...steps.map(({ step }) => step!.actors), ...(next === undefined ? [] : [[next]])];
    const isIdle = !action || action.result || isRepeating(action) || (isBlocked(action) && next === undefined);
    const current = selected ? steps.indexOf(selected) : isIdle ? -1 : actors.length - 1;
    const active = marked && headerOf(marked, layout, world);
    const all = actors.flatMap((own, index) =>
      [...new Set(own.flatMap((actor) => headerOf(actor, layout, world) ?? []))].map((header, copy) => ({
        number: index + 1,
        header,
        step: steps[index],
        isCopy: copy > 0,
        isCurrent: index === current && (active ? header === active : copy === 0),
      })),
    );
    // In a step's moment, nothing else is marked. Its messages wait for its traveler.
    const own = moment && all.filter(({ isCurrent }) => isCurrent).map((one) => ({ ...one, isCopy: false }));
    return { all: own ?? all, selected, isMoving: moment?.from !== undefined, toggle };
  }, [moment, steps, id, next, action, marked, layout, world, toggle]);
}
