// A workload that no Service selects: the place where its Service would be, and its pods.
import { keyOf, nameIn, objectsOf } from '../../../read-cluster/objects.ts';
import { lineageOf } from '../../../read-cluster/owners.ts';
import { translate } from '../../i18n/index.ts';
import type { Figure } from '../drawing/model.ts';
import { onSheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { drawEndpointPods } from './draw-endpoints.ts';
import { serviceFor } from './services.ts';
import { selectorText } from './tables.ts';
import { captionsOf } from './pod-captions.ts';

/** The workload that the view is about, if no subject leads to a Service. */
export const unexposedSubject = ({ world, subjects }: Snapshot): string | undefined =>
  subjects.some((key) => serviceFor(world, key))
    ? undefined
    : subjects.find((key) => /^(deployments|statefulsets|daemonsets)\//.test(key));

export function unexposedFigure({ world }: Snapshot, key: string): Figure {
  const t = translate('networkView');
  const workload = world.object(key)!;
  const pods = objectsOf(world, 'pods')
    .filter((pod) => lineageOf(world, pod).includes(key))
    .map((pod) => ({ pod: keyOf(pod), ip: String(pod.object['status']?.podIP ?? ''), ready: false }));
  const title = t('unexposed.title', { name: nameIn(key) });
  const labels = t('unexposed.labels', {
    labels: selectorText({ matchLabels: workload.object['spec'].template.metadata.labels }),
  });
  const draw = onSheet((sheet, limit) => {
    const center = { x: sheet.room.width / 2, align: 'center', maxWidth: 270 } as const;
    const pill = { x: center.x - 150, y: 1, width: 300, height: 56 };
    sheet.shape('pill', pill, { stroke: 'edge-strong', strokeWidth: 2, dashed: true });
    sheet.text(title, { ...center, y: 11, bold: true });
    sheet.text(t('unexposed.effect'), { ...center, y: 30, size: 12, paint: 'ink-soft' });
    const bottom = drawEndpointPods(sheet, world, pods, pill, {
      limit,
      gap: 28,
      captions: (pod) => captionsOf(world, pod, undefined),
    });
    sheet.text(labels, { ...center, y: bottom + 8 });
    sheet.say(`${title}. ${labels}.`);
  });
  return { subject: key, levels: [{ counts: { least: 1, most: pods.length }, draw }] };
}
