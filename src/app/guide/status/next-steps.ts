import type { ActionRecord } from '../../../protocol/index.ts';
import { clockText, translate, type Language } from '../../i18n/index.ts';
import { runFault } from '../../registry/faults/index.ts';
import { arrange } from '../../registry/feature/arrange.ts';
import type { Ending, MenuAction } from '../../registry/feature/feature.ts';
import { menuActions } from '../../registry/feature/index.ts';
import { watchFrom } from '../../stage/failures/watch-from.ts';
import { canComparePlatforms, store } from '../../state/index.ts';
import { compact, type Action, type Block } from '../document/model.ts';
import { nameOf, stepOf } from '../../stage/account/names.ts';
import { newNames } from './account/results.ts';
import { voiceFor } from './choose.ts';
import type { StatusFacts } from './facts.ts';
import { outOfServiceOffer } from './out-of-service.ts';
import { lastRetry, retryFrom } from './retry.ts';
import { DEMO_NODE } from './usePullableNode.ts';

const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'kubelet'] as const;

const actorOf = (name: string): string => `${name === 'kubelet' ? DEMO_NODE : 'control-plane'}/${name}`;
const stoppable = () => COMPONENTS.filter((name) => store().world.get('actors', actorOf(name)));

/** When the failures that overlap one at `startUs` began, so that another try starts with every node and component. */
function firstFailureUs(startUs: number, actions: readonly ActionRecord[]): number {
  const acts = store().marks.actsUntil(startUs);
  const offUs = (node: string): number =>
    acts.findLast(({ method, about }) => method === 'power-off' && about === node)?.atUs ?? startUs;
  const firstUs = Math.min(startUs, ...store().world.poweredOff.keys('').map(offUs));
  const stops = actions.filter(({ kind, result }) => kind === 'stop' && (result?.atUs ?? Infinity) > firstUs);
  return Math.min(firstUs, ...stops.map(({ atUs }) => atUs));
}

const watchAgain = ({ atUs }: ActionRecord, language: Language): Action => ({
  label: translate('account', language)('replay'),
  run: () => watchFrom(atUs),
});

/** What the user can do after any result. */
export function resultBlocks(action: ActionRecord, facts: StatusFacts, language: Language): Block[] {
  const t = translate('account', language);
  const { session, branches, playback } = store();
  const isLatest = action === facts.actions.at(-1);
  const canUndo = isLatest && !session.isServed && playback.getState().done > 0 && !action.params['isStorm'];
  const undo = { label: t('undo'), run: () => void branches.undo() };
  return [{ kind: 'actions', actions: compact(watchAgain(action, language), canUndo && undo) }];
}

/** The ending of a node's failure, if the action is one that has run its course. */
export function endingOf(action: ActionRecord | undefined): Ending | undefined {
  if (action?.kind !== 'node-failure' || action.result?.outcome !== 'done') return undefined;
  return { node: nameOf(action.subjects[0]), evicted: stepOf(action, 'evicted')?.count ?? 0 };
}

/** Whether the action ended the user's try to lose a node without failing a request, and none failed. */
export const isSolved = (action: ActionRecord | undefined, { retry }: StatusFacts): boolean =>
  !!endingOf(action) &&
  retry?.action === action!.id &&
  retry.failedPreparing === 0 &&
  action!.requests?.failed === 0 &&
  action!.result!.unreplaced.length === 0;

/** The two ways back to before a node's failure, and the note that says what else they take back. */
function rewindsOf(action: ActionRecord, facts: StatusFacts, language: Language) {
  const t = translate('status', language);
  const attempt = facts.retry?.action === action.id ? facts.retry : undefined;
  const failed = (action.requests?.failed ?? 0) + (attempt?.failedPreparing ?? 0);
  const backUs = attempt?.atUs ?? firstFailureUs(action.atUs, facts.actions);
  const goBack = (goal: 'zero' | 'pull') => () => void retryFrom(backUs, failed, goal);
  const canRewind = action.result!.unreplaced.length === 0 && !store().session.isServed;
  const hasChanges = facts.actions.some(({ id, atUs }) => id !== action.id && atUs >= backUs);
  const note: Block = { kind: 'note', text: t('ending.takesBack', { time: clockText(backUs) }) };
  return {
    // The challenge is to lose one node, which can't be compared with the loss of a zone.
    retry: canRewind &&
      failed > 0 &&
      (action.count === 1 || attempt !== undefined) && { label: t('ending.retry'), primary: true, run: goBack('zero') },
    pull: canRewind && stoppable().length > 0 && { label: t('ending.pull'), run: goBack('pull') },
    note: hasChanges && note,
  };
}

/** The challenge that follows a node's failure. It goes above the steps, which would push it out of sight. */
export function challengeBlocks(action: ActionRecord | undefined, facts: StatusFacts, language: Language): Block[] {
  if (!action || !endingOf(action)) return [];
  const { retry, note } = rewindsOf(action, facts, language);
  return retry ? compact<Block>({ kind: 'actions', actions: [retry] }, note) : [];
}

/** What else the user can do after a node's failure. */
export function endingBlocks(
  action: ActionRecord,
  facts: StatusFacts,
  compare: () => void,
  language: Language,
): Block[] {
  const t = translate('status', language);
  const ending = endingOf(action)!;
  const { unreplaced } = action.result!;
  const { retry, pull, note } = rewindsOf(action, facts, language);
  const moved = newNames(action, voiceFor(action, facts, language));
  const added = menuActions('ending', ending).filter(({ isNext }) => !isNext);
  const replay = watchAgain(action, language);
  const more = arrange<MenuAction>(
    canComparePlatforms(store()) ? [{ id: 'compare', label: t('ending.compare'), run: compare }] : [],
    added.filter(({ isVisible }) => !isVisible),
  );
  return compact<Block>(
    unreplaced.some(({ isStateful }) => isStateful) && outOfServiceOffer(ending.node),
    {
      kind: 'actions',
      isMinor: true,
      actions: compact<Action>(pull, replay, ...added.filter(({ isVisible }) => isVisible)),
      more,
    },
    pull && !retry && note,
    !!moved && { kind: 'note', text: moved },
  );
}

/** The controls for what the user chose after a node's failure. */
export function retryBlocks({ retry, invitesPull }: StatusFacts, language: Language): Block[] {
  const t = translate('status', language);
  const stop = (name: (typeof COMPONENTS)[number]): Action => ({
    label: t(`pull.${name}`),
    run: () => runFault({ fault: 'stop', target: actorOf(name) }),
  });
  if (invitesPull) return [{ kind: 'actions', actions: stoppable().map(stop) }];
  if (!retry || retry.action !== undefined) return [];
  const showsHint = lastRetry.getState()?.showsHint === true;
  const run = (): void => lastRetry.setState({ showsHint: !showsHint });
  return compact<Block>(
    showsHint && { kind: 'hint', text: t('retry.hint') },
    !retry.pending && { kind: 'note', text: t('retry.reminder') },
    { kind: 'actions', actions: [{ label: t(showsHint ? 'retry.hideHint' : 'retry.showHint'), run }] },
  );
}
