import type { ActionRecord, MarkRecord, StepKind } from '../../../protocol/index.ts';
import { clockText, translate, whyText, type Language } from '../../i18n/index.ts';
import type { status } from '../../i18n/en/status.ts';

/**
 * The decisions that are worth telling when no action's record has them, with their text keys. `kubeadm` stands for
 * each of its phases. The others are in the inspector's Why tab.
 */
const DECISIONS: Readonly<Record<string, keyof typeof status.news>> = {
  'kubelet.node-registered': 'joined',
  'kube-scheduler.preempted': 'evicted',
  'kubelet.evicted': 'evicted',
  'tainteviction.evicted': 'evicted',
  'horizontalpodautoscaler.rescaled': 'rescaled',
  'cluster-autoscaler.scaled-up': 'addsNodes',
  'cluster-autoscaler.removing': 'removesNode',
  'job.finished': 'finished',
  'kube-scheduler.took-over': 'leader',
  'kube-controller-manager.took-over': 'leader',
  'etcd.elected': 'leader',
  'flannel.no-range': 'noNetwork',
  'flannel.other-range': 'noNetwork',
  'program.not-played': 'notSimulated',
  'internet.stood-in': 'notSimulated',
  'container.own-mistake': 'notSimulated',
  kubeadm: 'kubeadm',
};

const keyOf = ({ kind, method }: MarkRecord) =>
  kind === 'why' ? DECISIONS[method.startsWith('kubeadm.') ? 'kubeadm' : method] : undefined;

export const isDecision = (mark: MarkRecord): boolean => keyOf(mark) !== undefined;

const STEPS: Readonly<Record<string, StepKind>> = {
  joined: 'registered',
  rescaled: 'rescaled',
  addsNodes: 'requested',
  leader: 'leader',
  evicted: 'evicted',
};
/** A component gives its reason within this time of its write. */
const REASON_US = 2_000_000;

/** Whether the action's steps already tell the decision. */
export function isStepOf({ kind: action, steps, result }: ActionRecord, mark: MarkRecord): boolean {
  // A kubelet also registers its node after a restart.
  const isBack = keyOf(mark) === 'joined' && (action === 'node-repair' || action === 'start');
  const step = isBack ? (action === 'start' ? 'booted' : 'reported') : STEPS[keyOf(mark) ?? ''];
  return steps.some(
    ({ kind, atUs }) =>
      kind === step && mark.atUs > atUs - REASON_US && mark.atUs < (result?.atUs ?? Infinity) + REASON_US,
  );
}

/** A leader whose Lease renewals hang is replaced within this time. */
const TAKEOVER_US = 25_000_000;

/** A sentence about a decision that came after an action's steps. It gives the time, since that may be minutes ago. */
export function laterText(mark: MarkRecord, { params, subjects, atUs }: ActionRecord, language: Language): string {
  const t = translate('status', language);
  const [member] = /(?<=^nodes\/)etcd-\d+$/.exec(subjects[0] ?? '') ?? [];
  const [component = '', decision] = mark.method.split('.');
  // An API server keeps sending requests to an etcd member without power until its connection times out.
  if (member && params['fault'] === 'power-off' && decision === 'took-over' && mark.atUs < atUs + TAKEOVER_US)
    return t('lostEtcd', { component, member, before: String(mark.params['before']) });
  return t('since', { ...describeDecision(mark, language), time: clockText(mark.atUs) });
}

/** A headline for a mark that passes `isDecision`, and its full reason. */
export function describeDecision(mark: MarkRecord, language: Language): { title: string; text: string } {
  const { about, actor, method, params } = mark;
  const values = { name: about.split('/').at(-1)!, machine: actor.split('/')[0]! };
  return {
    title: translate('status', language)(`news.${keyOf(mark)!}`, values),
    text: whyText(language, method, params, mark),
  };
}
