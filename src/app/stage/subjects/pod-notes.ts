import type { ObjectRecord } from '../../../protocol/index.ts';
import type { Context } from './context.ts';
import { metricsOf } from './node-notes.ts';
import type { Note } from './subjects.ts';

interface Container {
  readonly name: string;
  readonly restartPolicy?: string;
}

interface ContainerState {
  readonly running?: object;
  readonly waiting?: { readonly reason?: string };
  readonly terminated?: { readonly reason?: string; readonly exitCode: number };
}

interface ContainerStatus {
  readonly name: string;
  readonly ready: boolean;
  readonly restartCount: number;
  readonly state?: ContainerState;
  readonly lastState?: ContainerState;
}

function stateOf({ t }: Context, status: ContainerStatus | undefined, needsReady: boolean): Omit<Note, 'label'> {
  const { running, waiting, terminated } = status?.state ?? {};
  if (terminated) return { text: terminated.reason ?? 'Terminated', tone: terminated.exitCode === 0 ? 'done' : 'bad' };
  if (running)
    return status!.ready || !needsReady
      ? { text: 'Running', tone: 'ok' }
      : { text: t('container.notReady'), tone: 'wait' };
  const reason = waiting?.reason ?? 'PodInitializing';
  if (/^(PodInitializing|ContainerCreating)$/.test(reason)) return { text: t('container.waiting'), tone: 'wait' };
  return { text: reason, tone: 'bad' };
}

/** A pod's init containers, sidecars and containers, in the order in which they start. */
export function containerNotes(context: Context, { object: { spec, status } }: ObjectRecord): Note[] {
  const { t } = context;
  const statuses = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ] as ContainerStatus[];
  const notesOf = ({ name }: Container, role?: 'init' | 'sidecar'): Note[] => {
    const found = statuses.find((one) => one.name === name);
    const { text, tone } = stateOf(context, found, role !== 'init');
    const restarts = found?.restartCount ? ` ↻${found.restartCount}` : '';
    const wasKilled = found?.lastState?.terminated?.reason === 'OOMKilled' && text !== 'OOMKilled';
    return [
      { label: role ? `${name} (${t(`container.${role}`)})` : name, text: text + restarts, tone },
      ...(wasKilled ? [{ label: t('container.last'), text: 'OOMKilled', tone: 'bad' } as const] : []),
    ];
  };
  return [
    ...((spec?.initContainers ?? []) as Container[]).flatMap((one) =>
      notesOf(one, one.restartPolicy === 'Always' ? 'sidecar' : 'init'),
    ),
    ...((spec?.containers ?? []) as Container[]).flatMap((one) => notesOf(one)),
  ];
}

export const qosNotes = ({ object }: ObjectRecord): Note[] =>
  object['status']?.qosClass ? [{ label: 'QoS', text: String(object['status'].qosClass) }] : [];

const NEAR_LIMIT = 0.9;

/** A pod's measured use of each resource, followed by its request and its limit. */
export function podUsageNotes(context: Context, { object: { metadata }, pod }: ObjectRecord): Note[] {
  const { t } = context;
  const row = metricsOf(context)?.pods.find(([name]) => name === `${metadata.namespace}/${metadata.name}`);
  return (['cpuMillicores', 'memoryBytes'] as const).flatMap((resource, index): Note[] => {
    const format = (amount: number): string =>
      index === 0 ? `${Math.round(amount)}m` : `${Math.round(amount / 2 ** 20)}Mi`;
    const [used, request, limit] = [row?.[index === 0 ? 1 : 2], pod?.requests[resource], pod?.limits[resource]];
    const parts = [
      ...(used === undefined ? [] : [`${t('usage.used')}\u00a0${format(used)}`]),
      ...(request ? [`${t('usage.request')}\u00a0${format(request)}`] : []),
      ...(limit ? [`${t('usage.limit')}\u00a0${format(limit)}`] : []),
    ];
    const tone = limit && (used ?? 0) >= NEAR_LIMIT * limit ? 'wait' : undefined;
    return parts.length > 0
      ? [{ label: t(index === 0 ? 'usage.cpu' : 'usage.memory'), text: parts.join(', '), tone }]
      : [];
  });
}
