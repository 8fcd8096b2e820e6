import type { ObjectRecord } from '../../../protocol/index.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { ownLabels } from '../../kit/attachments/index.ts';
import type { Layers } from '../layers/layers.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { shorten } from '../../kit/names/short-names.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';

/** A pod's lines are set tightly, and aren't bold. */
export const fitsIn =
  (width: number) =>
  (text: string): boolean =>
    textWidth(text) * 0.93 <= width;

/** How far a line can reach into its pod's padding, in pixels. */
const OVERHANG = 4;

/** The statuses that have a short text under `pod.short`. The first match applies. */
const SHORT_STATUSES = [
  ['pull', /ErrImage|ImagePull|InvalidImage/],
  ['crash', /CrashLoop/],
  ['config', /ConfigError/],
  ['memory', /OOMKilled/],
  ['error', /Error|ExitCode|Signal|CannotRun|Deadline/],
  ['creating', /ContainerCreating/],
  ['init', /Init/],
  ['stopping', /Terminating/],
  ['unknown', /Unknown/],
] as const;

/**
 * A status such as `ContainerCreating`, in two lines if it needs them and there are that many. One that still doesn't
 * fit gets a short text, because many statuses start alike.
 */
export function statusLines(status: string, width: number, lines: number): string[] {
  const words = status.split(/(?<=[a-z:])(?=[A-Z])/);
  const half = Math.ceil(words.length / 2);
  const halves = [words.slice(0, half).join(''), words.slice(half).join('')];
  if (fitsIn(width)(status)) return [status];
  if (lines > 1 && halves.every(fitsIn(width + OVERHANG)) && words.length > 1) return halves;
  const [short] = SHORT_STATUSES.find(([, pattern]) => pattern.test(status)) ?? [];
  return [short && !fitsIn(width + OVERHANG)(status) ? translate('stage')(`pod.short.${short}`) : status];
}

/** The lines that the layers add to a pod. The end of an image or an address tells pods apart, so it's kept. */
export function detailsOf(
  record: ObjectRecord,
  { images, steadyVersions, addresses, labels, qos, limits }: Layers,
  width: number,
  hasLabels: boolean,
): string[] {
  const { image } = podStatusOf(record);
  const ending = (text: string): string => shorten(text, fitsIn(width + OVERHANG), 0);
  const { requests, limits: most } = record.object['spec']?.containers?.[0]?.resources ?? {};
  return [
    qos && record.object['status']?.qosClass,
    qos && requests?.memory && `requests: ${requests.memory}`,
    qos && most?.memory && `limits: ${most.memory}`,
    limits && most?.cpu && `cpu ≤ ${most.cpu}`,
    limits && most?.memory && `memory ≤ ${most.memory}`,
    images &&
      !steadyVersions?.includes(versionOf(record)) &&
      ([image.name + image.tag, image.tag].find((text) => text && fitsIn(width + OVERHANG)(text)) ??
        ending(image.name + image.tag)),
    addresses && ending(String(record.object['status']?.podIP ?? '')),
    labels && !hasLabels && ownLabels(record.object),
  ].flatMap((text) => text || []);
}
