// What a Service has to agree with in each of its pods: the labels that it selects, and the port that it forwards to.
import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { portsOf } from '../../../read-cluster/endpoints.ts';
import type { World } from '../../state/index.ts';

export interface Caption {
  readonly text: string;
  readonly isMismatch: boolean;
}

/** The pod's value for one of the selector's labels, preferably one that differs. */
function labelCaption({ object }: ObjectRecord, service: ObjectRecord | undefined): Caption | undefined {
  const { labels = {} } = object.metadata;
  const wanted = Object.entries<string>(service?.object['spec']?.selector ?? {});
  const [name, value] = wanted.find(([key, one]) => labels[key] !== one) ?? wanted[0] ?? [];
  if (name === undefined) return undefined;
  const key = name.replace(/.*\//, '');
  const text = name in labels ? `${key}=${labels[name]}` : translate('networkView')('pod.noLabel', { key });
  return { text, isMismatch: labels[name] !== value };
}

/** A named `targetPort` is looked up in the pod's spec, and a number has to be one that a process listens on. */
function portCaption(world: World, pod: ObjectRecord, service: ObjectRecord | undefined): Caption | undefined {
  const t = translate('networkView');
  const { containers, initContainers = [] } = pod.object['spec'] as PodSpec;
  const all = [...containers, ...initContainers];
  const target = portsOf(service)[0]?.targetPort;
  if (typeof target === 'string') {
    const names = all.flatMap(({ ports = [] }) => ports.flatMap(({ name }) => name ?? []));
    const isMismatch = !names.includes(target);
    const name = isMismatch ? names.join(', ') : target;
    return { text: name ? t('pod.portName', { name }) : t('pod.noPortName'), isMismatch };
  }
  const readings = all.flatMap(({ name }) => world.get('readings', `${keyOf(pod)}/${name}`) ?? []);
  const listening = [...new Set(readings.flatMap((one) => (one.type === 'container' && !one.exit ? one.ports : [])))];
  if (listening.length === 0) return undefined;
  const matched = listening.find((port) => port === target);
  return {
    text: t('pod.listens', { ports: matched ?? listening.join(', ') }),
    isMismatch: target !== undefined && matched === undefined,
  };
}

export const captionsOf = (world: World, pod: ObjectRecord, service: ObjectRecord | undefined): Caption[] =>
  [labelCaption(pod, service), portCaption(world, pod, service)].filter((caption) => caption !== undefined);
