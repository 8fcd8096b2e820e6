import type { ContainerStatus, Probe } from 'kubernetes-types/core/v1.d.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { parseTime, SECOND_US } from '../../../protocol/time.ts';
import { isTerminating, nameIn } from '../../../read-cluster/objects.ts';
import type { PodLike } from '../../../read-cluster/workloads.ts';
import { keyIn, lastMark, RECENT_US, type AttachmentKind } from './attachment.ts';

const probesOf = (pod: PodLike, type: string): (Probe & { readonly container: string })[] =>
  ((pod.spec?.containers ?? []) as readonly (Partial<Record<string, Probe>> & { name: string })[]).flatMap((one) =>
    one[`${type}Probe`] ? [{ ...one[`${type}Probe`], container: one.name }] : [],
  );

/** Whether a container still isn't ready after its first readiness probe was due. */
export const failsReadiness = ({ object }: ObjectRecord, nowUs: number): boolean =>
  probesOf(object, 'readiness').some(({ container, initialDelaySeconds = 0, periodSeconds = 10 }) => {
    const statuses = (object['status']?.containerStatuses ?? []) as readonly ContainerStatus[];
    const { ready, started, state } = statuses.find(({ name }) => name === container) ?? {};
    const dueUs = parseTime(state?.running?.startedAt) + (initialDelaySeconds + periodSeconds + 2) * SECOND_US;
    return state?.running !== undefined && started !== false && !ready && nowUs > dueUs;
  });

/** Readiness, liveness and startup probes. */
export const probe: AttachmentKind = {
  isField: true,
  find: (pod) =>
    ['readiness', 'liveness', 'startup']
      .filter((type) => probesOf(pod, type).length > 0)
      .map((type) => keyIn(pod, 'probes', type)),
  describe(key, context) {
    const { t, nowUs, sample, pods } = context;
    const type = nameIn(key);
    const failing = pods.filter((pod) => {
      if (isTerminating(pod)) return false;
      if (type === 'readiness') return failsReadiness(pod, nowUs);
      const mark = lastMark(
        context,
        pod,
        'kubelet.probe',
        (params) => String(params['probe']).toLowerCase() === type && params['result'] === 'failure',
      );
      if (!mark || nowUs - mark.atUs >= RECENT_US) return false;
      // The failure was the previous container's once the kubelet has started a new one.
      const start = lastMark(
        context,
        pod,
        'kubelet.started-container',
        (p) => p['container'] === mark.params['container'],
      );
      return start === undefined || start.atUs < mark.atUs;
    });
    const { httpGet, tcpSocket, grpc } = probesOf(failing[0]?.object ?? sample, type)[0]!;
    const name = httpGet ? `GET ${httpGet.path ?? '/'}` : tcpSocket ? `TCP ${tcpSocket.port}` : grpc ? 'gRPC' : 'exec';
    const line = { kind: `${type}Probe`, name };
    if (failing.length === 0) return line;
    return {
      ...line,
      status: t(context.partial ? 'attached.failingMany' : 'attached.failing', {
        failing: failing.length,
        total: pods.length,
      }),
      short: '✕',
      cause: 'bad',
      markOf: (pod) =>
        failing.includes(pod) ? { icon: 'pulse', text: t('attached.probeFails'), short: '✕', tone: 'bad' } : undefined,
    };
  },
};
