import type { MarkRecord } from '../../../protocol/index.ts';
import { translate, whyText, type Language } from '../../i18n/index.ts';
import { isNews } from '../../state/index.ts';

/** The decisions that get a headline, with its text key. The others are in the inspector's Why tab. */
const DECISIONS = {
  'replicaset.created-pod': 'created',
  'statefulset.created-pod': 'created',
  'daemonset.created-pod': 'created',
  'job.created-pod': 'created',
  'replicaset.deleted-pod': 'deleted',
  'statefulset.deleted-pod': 'deleted',
  'kube-scheduler.bound': 'scheduled',
  'kube-scheduler.bound-only': 'scheduled',
  'kube-scheduler.failed': 'unschedulable',
  'kubelet.ready': 'ready',
  'kubelet.node-ready': 'ready',
  'kubelet.node-registered': 'joined',
  'kubelet.back-off': 'crashing',
  'kubelet.image-pull-back-off': 'noImage',
} as const;

/** The same for decisions whose full reason follows the headline. `kubeadm` stands for each of its phases. */
const EXPLAINED = {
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
} as const;

const entryOf = <Key>(table: Readonly<Record<string, Key>>, { method }: MarkRecord): Key | undefined =>
  table[method.startsWith('kubeadm.') ? 'kubeadm' : method];

/** Whether the mark is a command, a fault or a decision that is worth a headline. */
export function isHeadline(mark: MarkRecord): boolean {
  if (mark.kind !== 'why') return isNews(mark);
  return !!entryOf(EXPLAINED, mark) || (!!entryOf(DECISIONS, mark) && !mark.about.includes('/kube-system/'));
}

/** The title is empty if the decision gets no headline. */
export function describeDecision(mark: MarkRecord, language: Language): { title: string; text?: string } {
  const t = translate('status', language);
  const { about, actor, method, params } = mark;
  const values = { name: about.split('/').at(-1)!, machine: actor.split('/')[0]!, node: String(params['node']) };
  const [plain, explained] = [entryOf(DECISIONS, mark), entryOf(EXPLAINED, mark)];
  if (explained) return { title: t(`news.${explained}`, values), text: whyText(language, method, params, mark) };
  return { title: plain ? t(`news.${plain}`, values) : '' };
}

/** A verb, an optional kind, and exactly one name. */
const SIMPLE_REQUEST = /^\w+ (?:(delete|scale) [a-z.]+[ /]|(drain|cordon|uncordon) )(\w[\w.-]*)(?: -|$)/;

/** Says what a command asks for. A kubectl line isn't repeated, because the terminal or a notice already shows it. */
export function describeCommand(line: string, language: Language): string {
  const t = translate('status', language);
  if (!/^(kubectl|k) /.test(line)) return t('ran', { line });
  const [, objectVerb, nodeVerb, name] = SIMPLE_REQUEST.exec(line) ?? [];
  if (!name || / (--dry-run|--help|-h)\b/.test(line)) return t('asked.other');
  return t(`asked.${(objectVerb ?? nodeVerb) as 'delete'}`, { name });
}
