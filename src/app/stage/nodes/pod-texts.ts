import type { ObjectRecord } from '../../../protocol/index.ts';
import { ownLabels } from '../../registry/attachments/index.ts';
import type { Layers } from '../layers/layers.ts';
import { textWidth } from '../layout/names.ts';
import { podView } from '../pod-view.ts';
import { shorten } from '../short-names.ts';

/** A pod's lines are set tightly, so they are narrower than the estimate. */
const fitsIn =
  (width: number) =>
  (text: string): boolean =>
    textWidth(text) * 0.88 <= width;

/** A status such as `ContainerCreating`, in two lines if it needs them and there are that many. */
export function statusLines(status: string, width: number, lines: number): string[] {
  const words = status.split(/(?<=[a-z:])(?=[A-Z])/);
  if (fitsIn(width)(status) || lines < 2 || words.length < 2) return [status];
  const half = Math.ceil(words.length / 2);
  return [words.slice(0, half).join(''), words.slice(half).join('')];
}

/** The lines that the layers add to a pod. The end of an image or an address tells pods apart, so it's kept. */
export function detailsOf(
  record: ObjectRecord,
  { images, addresses, labels, qos, limits }: Layers,
  width: number,
  hasLabels: boolean,
): string[] {
  const { image } = podView(record);
  const ending = (text: string): string => shorten(text, fitsIn(width), 0);
  const { requests, limits: most } = record.object['spec']?.containers?.[0]?.resources ?? {};
  return [
    qos && record.object['status']?.qosClass,
    qos && requests?.memory && `requests: ${requests.memory}`,
    qos && most?.memory && `limits: ${most.memory}`,
    limits && most?.cpu && `cpu ≤ ${most.cpu}`,
    limits && most?.memory && `memory ≤ ${most.memory}`,
    images && ending(image.name + image.tag),
    addresses && ending(String(record.object['status']?.podIP ?? '')),
    labels && !hasLabels && ownLabels(record.object),
  ].flatMap((text) => text || []);
}
