import { refersTo } from '../../state/index.ts';
import type { Figure } from '../drawing/model.ts';
import { onSheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { drawBrokenSetting } from './draw-broken-setting.ts';
import type { Scene } from './draw-pods.ts';
import { drawStaticPod } from './draw-static-pod.ts';
import type { Machine } from './machine.ts';
import type { Manifest } from './pods.ts';

/** The part of a machine that a step names, if it's a component with a broken setting, or a static pod. */
export function closeUpFigure(
  snapshot: Snapshot,
  machine: Machine,
  manifests: readonly Manifest[],
): Figure | undefined {
  const { shown = [] } = snapshot;
  function figureOf(subject: string, drawScene: (scene: Scene) => void): Figure {
    return { subject, levels: [{ draw: onSheet((sheet) => drawScene({ sheet, snapshot, machine })) }] };
  }
  const setting = machine.host.brokenSetting;
  if (setting && shown.some((name) => refersTo(name, `${machine.name}/${setting.component}`)))
    return figureOf(setting.file, (scene) => drawBrokenSetting(scene, setting));
  const pod = manifests.find((one) => one.exists && shown.includes(`pod/${one.pod?.id}`))?.pod;
  return pod && figureOf(`pods/${pod.id}`, (scene) => drawStaticPod(scene, pod));
}
