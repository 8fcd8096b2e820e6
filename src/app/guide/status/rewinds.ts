// The ways back to before a node's failure.
import type { ActionRecord } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { clockText, translate, type Language } from '../../i18n/index.ts';
import { runFault } from '../../kit/faults/index.ts';
import type { Ending } from '../../feature-api/feature.ts';
import { stepOf } from '../../kit/steps/names.ts';
import { store } from '../../state/index.ts';
import type { Action } from '../document/model.ts';
import { failedIn } from './steps/results.ts';
import { retryFrom, type Start } from './retry.ts';
import type { Situation } from './situation.ts';
import { DEMO_NODE } from './usePullableNode.ts';
import { lostRunOf } from './zero/traffic.ts';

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

/** The ending of a node's failure, if the action is one that has run its course. */
export function endingOf(action: ActionRecord | undefined): Ending | undefined {
  if (action?.kind !== 'node-failure' || action.result?.outcome !== 'done') return undefined;
  return { node: nameIn(action.subjects[0]), evicted: stepOf(action, 'evicted')?.count ?? 0 };
}

/** Goes back to `atUs`, and says so if that takes back more than the `fault`. */
function rewind({ facts, language }: Situation, fault: ActionRecord, label: string, start: Start): Action {
  const { atUs } = start;
  const hasChanges = facts.actions.some((one) => one.id !== fault.id && one.atUs >= atUs);
  const description = translate('status', language)('ending.takesBack', { time: clockText(atUs) });
  return { label, icon: 'undo', description: hasChanges ? description : undefined, run: () => retryFrom(start) };
}

/** Another run of "Get it to zero". It's possible as soon as the user has done anything in this one. */
export function anotherTry({ facts: { retry }, language }: Situation): Action | false {
  if (!retry || retry.pending) return false;
  const { atUs, first, fault, outcome } = retry;
  const lost = outcome === 'lost' ? lostRunOf(store(), fault!, fault!.requests!.failed) : undefined;
  const failed = lost?.failed ?? (first ? undefined : retry.failed);
  const run = (): void => retryFrom({ goal: 'zero', atUs, failed, first: first ?? lost });
  return { label: translate('status', language)('zero.again'), icon: 'undo', run };
}

/** The two ways back: to fail no request this time, or to stop a component instead. */
export function rewindsOf(situation: Situation): Partial<Record<'retry' | 'pull', Action | false>> {
  const { topic, action, facts, language } = situation;
  if (topic !== 'action' || !action || !endingOf(action)) return {};
  if (action.result!.unreplaced.length > 0 || store().session.isServed) return {};
  const t = translate('status', language);
  const attempt = facts.retry?.fault?.id === action.id ? facts.retry : undefined;
  const failed = failedIn(action, facts) ?? 0;
  const atUs = attempt?.atUs ?? firstFailureUs(action.atUs, facts.actions);
  // The challenge is to lose one node, which can't be compared with the loss of a zone.
  const isOfZone = action.count > 1 && stepOf(action, 'fault')!.untilUs === action.atUs;
  const first = !attempt && failed > 0 && !isOfZone && lostRunOf(store(), action, failed);
  return {
    retry: first && rewind(situation, action, t('ending.retry'), { goal: 'zero', atUs, failed, first }),
    pull: stoppable().length > 0 && rewind(situation, action, t('ending.pull'), { goal: 'pull', atUs }),
  };
}

/** What the user can stop after going back for that. */
export const stopActions = (language: Language): Action[] =>
  stoppable().map((name) => ({
    label: translate('status', language)(`pull.${name}`),
    run: () => runFault({ fault: 'stop', target: actorOf(name) }),
  }));
