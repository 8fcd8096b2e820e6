import { useStore } from 'zustand';
import { useStoppedIds } from '../kit/failures/stopped.ts';
import { useStageValue } from '../kit/steps/useShownAction.ts';
import { useAppStore } from '../state/index.ts';
import { useIsHandheld } from '../ui/useBreakpoint.ts';
import { actingIn } from './steps/marked.ts';

const CARDS = ['kube-scheduler', 'kube-controller-manager', 'etcd'];
/** The names in a step's `show` of what etcd's card lists. */
const LISTED = /^(deployment|replicaset|statefulset|daemonset|job|cronjob|hpa|horizontalpodautoscaler|image)/;

/** The card that some names or IDs are about, unless they are about several. */
function cardIn(names: readonly string[]): string | undefined {
  const cards = CARDS.filter((card) => names.join().includes(card));
  return cards.length === 1 ? cards[0] : undefined;
}

/**
 * The control plane's card that is open on a phone: the one that acts, has stopped, is named by the guide or holds
 * pending pods. Otherwise `none`, and undefined on a larger screen. Selecting a card doesn't open it.
 */
export function useOpenedCard(): string | undefined {
  const { highlight, world } = useAppStore();
  const isHandheld = useIsHandheld();
  const acting = useStageValue((store) => (isHandheld ? cardIn([actingIn(store) ?? '']) : undefined));
  const shown = useStore(highlight, (state) => state.shown);
  const hasPending = useStore(world.podsByNode.cell(''), (keys) => keys.length > 0);
  const named = cardIn(useStoppedIds()) ?? cardIn(shown);
  const wanted = shown.some((name) => LISTED.test(name)) ? 'etcd' : hasPending ? 'kube-scheduler' : 'none';
  return isHandheld ? (acting ?? named ?? wanted) : undefined;
}
