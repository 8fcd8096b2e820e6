import type { ObjectRecord } from '../../../protocol/index.ts';
import { GPU } from '../../../read-cluster/nodes.ts';
import { conditionOf, nameIn } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { parseSchedulerMessage, type SchedulerReason } from '../../../read-cluster/scheduler-message.ts';
import { labelsText } from '../../../read-cluster/selectors.ts';
import type { PodLike } from '../../../read-cluster/workloads.ts';
import { keyIn, ownLabels, lastMark, RECENT_US, selecting, type AttachmentKind } from './attachment.ts';

type Container = { readonly resources?: { readonly limits?: Readonly<Record<string, string>> } };

export const gpusOf = (pod: PodLike): number =>
  ((pod.spec?.containers ?? []) as readonly Container[]).reduce(
    (sum, { resources }) => sum + Number(resources?.limits?.[GPU] ?? 0),
    0,
  );

/** The scheduler's reasons for not placing the pods. */
const reasonsOf = (pods: readonly ObjectRecord[]): SchedulerReason[] =>
  pods.flatMap(
    (pod) =>
      parseSchedulerMessage((conditionOf(pod, 'PodScheduled') as { message?: string } | undefined)?.message).reasons,
  );

export const gpu: AttachmentKind = {
  isField: true,
  find: (pod) => (gpusOf(pod) > 0 ? [keyIn(pod, 'gpus')] : []),
  describe: (_, { t, sample, pods }) => ({
    kind: 'GPU',
    name: t('attached.perPod', { amount: gpusOf(sample) }),
    ...(reasonsOf(pods).some(({ resource }) => resource === GPU) && {
      status: t('attached.noGpu'),
      short: '✕',
      cause: 'bad',
    }),
    markOf: (pod) =>
      nodeNameOf(pod) ? { icon: 'memory', text: `${gpusOf(pod.object)} GPU`, always: true } : undefined,
  }),
};

type Toleration = Readonly<Partial<Record<'key' | 'value' | 'effect', string>>>;

/** Without those that Kubernetes adds to every pod. */
const tolerationsOf = (pod: PodLike): Toleration[] =>
  ((pod.spec?.tolerations ?? []) as readonly Toleration[]).filter(({ key }) => !key?.startsWith('node.kubernetes.io/'));

export const toleration: AttachmentKind = {
  isField: true,
  find: (pod) => (tolerationsOf(pod).length > 0 ? [keyIn(pod, 'tolerations')] : []),
  describe: (_, { t, sample }) => ({
    kind: t('attached.toleration'),
    name: tolerationsOf(sample)
      .map(({ key = '*', value, effect }) => `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`)
      .join(', '),
  }),
};

export const nodeSelector: AttachmentKind = {
  isField: true,
  find: (pod) => (pod.spec?.nodeSelector ? [keyIn(pod, 'nodeselectors')] : []),
  describe: (_, { sample, pods }) => ({
    kind: 'nodeSelector',
    name: labelsText(sample.spec?.nodeSelector),
    cause: reasonsOf(pods).some(({ kind }) => kind === 'labels') ? 'wait' : undefined,
  }),
};

/** A workload's selector, or a bare pod's labels. */
export const selector: AttachmentKind = {
  isField: true,
  find: (pod) => (pod.metadata.labels ? [keyIn(pod, 'selectors')] : []),
  describe(_, { t, workload, sample }) {
    const labels = workload.object['spec']?.selector?.matchLabels as object | undefined;
    const name = labels ? labelsText(labels) : ownLabels(sample) || t('attached.noLabels');
    return { kind: t(labels ? 'attached.selector' : 'attached.labels'), name, markOf: () => ({ text: name }) };
  },
};

const TOO_MANY_REQUESTS = 429;

export const disruptionBudget: AttachmentKind = {
  find: (pod, world) => selecting(world, 'poddisruptionbudgets', pod),
  describe(key, context) {
    const { world, nowUs, t, pods } = context;
    const line = { kind: 'PDB', name: nameIn(key) };
    const allowed = Number(world.object(key)!.object['status']?.disruptionsAllowed ?? 0);
    const refused = pods.filter((pod) => {
      const mark = lastMark(context, pod, 'kube-apiserver.rejected', ({ code }) => code === TOO_MANY_REQUESTS);
      return mark !== undefined && nowUs - mark.atUs < RECENT_US;
    });
    if (allowed > 0 || refused.length === 0) return { ...line, status: t('attached.disruptions', { allowed }) };
    return {
      ...line,
      status: t('attached.blocksEviction'),
      short: '✕',
      cause: 'bad',
      markOf: (pod) => (refused.includes(pod) ? { icon: 'wall', text: 'PDB', tone: 'wait' } : undefined),
    };
  },
};
