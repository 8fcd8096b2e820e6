import { refersTo } from '../../state/index.ts';
import type { Figure, Level } from '../drawing/model.ts';
import { Sheet } from '../drawing/sheet.ts';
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
    const draw: Level['draw'] = (room) => {
      const sheet = new Sheet(room);
      drawScene({ sheet, snapshot, machine });
      return sheet.finish();
    };
    return { subject, levels: [{ draw }] };
  }
  const setting = machine.host.brokenSetting;
  if (setting && shown.some((name) => refersTo(name, `${machine.name}/${setting.component}`)))
    return figureOf(setting.file, (scene) => drawBrokenSetting(scene, setting));
  const pod = manifests.find((one) => one.exists && shown.includes(`pod/${one.pod?.id}`))?.pod;
  return pod && figureOf(`pods/${pod.id}`, (scene) => drawStaticPod(scene, pod));
}
