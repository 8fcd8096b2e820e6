import { SECOND_US } from '../../../protocol/time.ts';
import { keyOf, nameIn } from '../../../read-cluster/objects.ts';
import { labelsText } from '../../../read-cluster/selectors.ts';
import { keyIn, lastMark, selecting, type AttachmentKind } from './attachment.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';

const ipOf = ({ object }: ObjectRecord): string => String(object['status']?.podIP ?? '');
const ipMark = (pod: ObjectRecord, always = false) => (ipOf(pod) ? { text: ipOf(pod), always } : undefined);

/** The Services that select a pod. While one is shown, its pods show their IPs. */
export const service: AttachmentKind = {
  find: (pod, world) => selecting(world, 'services', pod),
  describe: (key, { world, t }) => ({
    kind: 'Service',
    name: nameIn(key),
    status: t('attached.selects', { labels: labelsText(world.object(key)!.object['spec']?.selector) }),
    markOf: (pod) => ipMark(pod),
  }),
};

export const podIp: AttachmentKind = {
  isField: true,
  find: (pod) => (pod.spec?.nodeName ? [keyIn(pod, 'ips')] : []),
  describe: (_, { pods, selected, t }) => ({
    kind: t('attached.podIp'),
    name: pods.map(ipOf).filter(Boolean).join(', '),
    markOf: (pod) => ipMark(pod, keyOf(pod) === selected),
  }),
};

/** The network plugin reports dropped packets at most every 5 s. */
const BLOCKED_US = 12 * SECOND_US;

export const networkPolicy: AttachmentKind = {
  find: (pod, world) => selecting(world, 'networkpolicies', pod),
  describe(key, context) {
    const { world, nowUs, t, pods } = context;
    const line = { kind: 'NetworkPolicy', name: nameIn(key) };
    const dropOf = (pod: ObjectRecord) => {
      const mark = lastMark(context, pod, 'network-policy.', ({ policies }) =>
        String(policies).split(', ').includes(line.name),
      );
      return mark && nowUs - mark.atUs < BLOCKED_US ? mark : undefined;
    };
    const drop = pods.map(dropOf).find(Boolean);
    if (!drop)
      return { ...line, status: ((world.object(key)!.object['spec']?.policyTypes ?? []) as string[]).join(', ') };
    return {
      ...line,
      status: t(drop.method.endsWith('kept-out') ? 'attached.blocksIngress' : 'attached.blocksEgress'),
      short: '✕',
      cause: 'bad',
      markOf: (pod) => dropOf(pod) && { icon: 'wall', text: t('attached.blocked'), tone: 'bad' },
    };
  },
};
