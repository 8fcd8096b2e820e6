import type { Change, ObjectRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import type { ConfigSource, ConfiguredContainer, PodVolume } from '../../../read-cluster/config-sources.ts';
import { createdUs, nameIn } from '../../../read-cluster/objects.ts';
import { isRunning } from '../../../read-cluster/pods.ts';
import type { PodLike } from '../../../read-cluster/workloads.ts';
import { keyIn, lastMark, type AttachmentKind, type Context } from './attachment.ts';

/** One use of a ConfigMap or Secret. `volume` is set if the kubelet keeps its files up to date. */
interface Use {
  readonly object: string;
  /** Undefined if all keys are used. */
  readonly keys: readonly string[] | undefined;
  readonly optional: boolean;
  readonly volume: string | undefined;
}

function usesOf(pod: PodLike): Use[] {
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])] as ConfiguredContainer[];
  const inSource = (source: ConfigSource = {}, volume?: string): Use[] =>
    Object.entries(source).flatMap(([field, reference]) => {
      if (!reference || !/^(configMap|secret)/.test(field)) return [];
      const { name, secretName = name, key, items, optional = false } = reference;
      const object = keyIn(pod, field.startsWith('secret') ? 'secrets' : 'configmaps', secretName);
      return [{ object, keys: key === undefined ? items?.map((item) => item.key) : [key], optional, volume }];
    });
  const isSubPath = (volume: string): boolean =>
    containers.some(({ volumeMounts = [] }) => volumeMounts.some(({ name, subPath }) => name === volume && subPath));
  return [
    ...containers.flatMap(({ env = [], envFrom = [] }) =>
      [...env.map(({ valueFrom }) => valueFrom), ...envFrom].flatMap((source) => inSource(source)),
    ),
    ...((pod.spec?.volumes ?? []) as readonly PodVolume[])
      .filter(({ name }) => !name.startsWith('kube-api-access-'))
      .flatMap((volume) =>
        (volume.projected?.sources ?? [volume]).flatMap((source) =>
          inSource(source, isSubPath(volume.name) ? undefined : volume.name),
        ),
      ),
  ];
}

const changeTimes = new WeakMap<ObjectRecord, ReadonlyMap<string, number>>();

/** When each key of an object's data last changed. The history is searched once for each version of the object. */
function changesOf(key: string, record: ObjectRecord, { world, nowUs }: Context): ReadonlyMap<string, number> {
  if (changeTimes.has(record)) return changeTimes.get(record)!;
  const times = new Map<string, number>();
  const fromUs = createdUs(record);
  for (const change of world.between(fromUs, Math.max(nowUs, fromUs) + SECOND_US) as readonly Change[]) {
    if (change.key !== key) continue;
    const [before, after] = [change.before, change.after].map(
      (version) => version && (((version as ObjectRecord).object['data'] ?? {}) as Record<string, string>),
    );
    if (before && after)
      for (const name of Object.keys({ ...before, ...after }))
        if (before[name] !== after[name]) times.set(name, change.atUs);
    if (change.after === record) break;
  }
  changeTimes.set(record, times);
  return times;
}

/** A container reads variables once, when it starts. Files are updated by the kubelet, after a minute or so. */
function stateOf(pod: ObjectRecord, key: string, times: ReadonlyMap<string, number>, context: Context) {
  const outdated = usesOf(pod.object).filter(({ object, keys = [...times.keys()], volume }) => {
    const changedUs = Math.max(...keys.map((name) => times.get(name) ?? -1));
    if (object !== key || changedUs < createdUs(pod)) return false;
    const read =
      volume === undefined
        ? lastMark(context, pod, 'kubelet.started-container')
        : (lastMark(context, pod, 'kubelet.refreshed-volume', (params) => params['volume'] === volume) ??
          lastMark(context, pod, 'kubelet.started-container', (params) => !params['restart']));
    return read !== undefined && read.atUs < changedUs;
  });
  return outdated.length === 0
    ? 'updated'
    : outdated.some(({ volume }) => volume === undefined)
      ? 'oldValue'
      : 'oldFile';
}

/** How long a change is shown, depending on whether a pod still has the old value. */
const [OUTDATED_US, UPDATED_US] = [600 * SECOND_US, 120 * SECOND_US];

/** ConfigMaps and Secrets. Their values are never shown. */
export const config: AttachmentKind = {
  find: (pod) => usesOf(pod).map(({ object }) => object),
  describe(key, context) {
    const { world, nowUs, t, sample, pods } = context;
    const line = { kind: key.startsWith('secrets/') ? 'Secret' : 'ConfigMap', name: nameIn(key) };
    const record = world.object(key);
    const required = usesOf(sample).filter(({ object, optional }) => object === key && !optional);
    if (!record && required.length === 0) return { ...line, status: t('attached.notFound') };
    const data = { ...record?.object['data'], ...record?.object['binaryData'] } as object;
    const lacking = required.flatMap(({ keys = [] }) => keys).find((name) => !(name in data));
    if (!record || lacking !== undefined) {
      const status = record && lacking ? t('attached.noKey', { key: lacking }) : t('attached.notFound');
      const mark = { icon: 'notes', text: t('attached.missing'), short: '✕', tone: 'bad' } as const;
      return { ...line, status, short: '✕', cause: 'bad', markOf: (pod) => (isRunning(pod) ? undefined : mark) };
    }
    const times = changesOf(key, record, context);
    if (times.size === 0) return line;
    const states = new Map(pods.filter(isRunning).map((pod) => [pod, stateOf(pod, key, times, context)] as const));
    const updated = [...states.values()].filter((state) => state === 'updated').length;
    const done = updated === states.size;
    const isRecent = nowUs - Math.max(...times.values()) < (done ? UPDATED_US : OUTDATED_US);
    return {
      ...line,
      status: t(context.partial ? 'attached.changedMany' : 'attached.changed', { updated, total: states.size }),
      short: context.partial ? t('attached.changedMany') : `${updated}/${states.size}`,
      cause: isRecent ? (done ? 'ok' : 'wait') : undefined,
      markOf: (pod) => {
        const state = states.get(pod);
        const [short, tone] = state === 'updated' ? (['✓', 'ok'] as const) : ([t('attached.old'), 'wait'] as const);
        return state && { icon: 'notes', text: t(`attached.${state}`), short, tone };
      },
    };
  },
};
