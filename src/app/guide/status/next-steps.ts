import { translate, type Language } from '../../i18n/index.ts';
import { runFault } from '../../registry/faults/index.ts';
import { arrange } from '../../registry/feature/arrange.ts';
import type { MenuAction } from '../../registry/feature/feature.ts';
import { menuActions } from '../../registry/feature/index.ts';
import { watchFrom } from '../../stage/failures/watch-from.ts';
import { canComparePlatforms, store } from '../../state/index.ts';
import { compact, type Action, type Block } from '../document/model.ts';
import { failedIn, isPoweredOff } from './ending.ts';
import type { StatusFacts } from './facts.ts';
import type { Recovery } from './recovery.ts';
import { lastRetry, retryFrom } from './retry.ts';
import { DEMO_NODE } from './usePullableNode.ts';

const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'kubelet'] as const;

const actorOf = (name: string): string => `${name === 'kubelet' ? DEMO_NODE : 'control-plane'}/${name}`;
const stoppable = () => COMPONENTS.filter((name) => store().world.get('actors', actorOf(name)));

/** When the first of the nodes that are still off lost power, so that another try starts with all of them. */
function firstFailureUs(startUs: number): number {
  const acts = store().marks.actsUntil(startUs);
  const offUs = (node: string): number =>
    acts.findLast(({ method, about }) => method === 'power-off' && about === node)?.atUs ?? startUs;
  return Math.min(startUs, ...store().world.poweredOff.keys('').map(offUs));
}

/** What the user can do after a node's failure. */
export function endingBlocks(recovery: Recovery, facts: StatusFacts, compare: () => void, language: Language): Block[] {
  const t = translate('status', language);
  const { node, startUs, unreplaced } = recovery;
  const failed = failedIn(recovery, facts) ?? 0;
  const goBack = (goal: 'zero' | 'pull') => () =>
    void retryFrom(facts.retry?.atUs ?? firstFailureUs(startUs), failed, goal);
  const offers = compact<Action>(
    failed > 0 && { label: t('ending.retry'), primary: true, run: goBack('zero') },
    stoppable().length > 0 && { label: t('ending.pull'), run: goBack('pull') },
  );
  const added = menuActions('ending', recovery).filter(({ isNext }) => !isNext);
  const replay = { label: t('ending.replay'), run: () => watchFrom(startUs) };
  const more = arrange<MenuAction>(
    canComparePlatforms(store()) ? [{ id: 'compare', label: t('ending.compare'), run: compare }] : [],
    added.filter(({ isVisible }) => !isVisible),
  );
  const line = `kubectl taint node ${node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`;
  // On a node that still runs, the taint could give a StatefulSet two pods with the same identity.
  const canTaint = isPoweredOff(recovery) && unreplaced.some(({ isStateful }) => isStateful);
  return compact<Block>(
    canTaint && { kind: 'command', line, run: () => store().offerLine(line, true) },
    offers.length > 0 && unreplaced.length === 0 && !store().session.isServed && { kind: 'actions', actions: offers },
    { kind: 'actions', isMinor: true, actions: [replay, ...added.filter(({ isVisible }) => isVisible)], more },
  );
}

/** The controls for what the user chose after a node's failure. */
export function retryBlocks({ retry, invitesPull }: StatusFacts, showsHint: boolean, language: Language): Block[] {
  const t = translate('status', language);
  const stop = (name: (typeof COMPONENTS)[number]): Action => ({
    label: t(`pull.${name}`),
    run: () => runFault({ fault: 'stop', target: actorOf(name) }),
  });
  if (invitesPull) return [{ kind: 'actions', actions: stoppable().map(stop) }];
  if (!retry) return [];
  const run = (): void => lastRetry.setState({ showsHint: !showsHint });
  return compact<Block>(
    showsHint && { kind: 'hint', text: t('retry.hint') },
    !retry.pending && { kind: 'note', text: t('retry.reminder') },
    { kind: 'actions', actions: [{ label: t('retry.showHint'), run }] },
  );
}
