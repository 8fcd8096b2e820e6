import { useMemo, useRef, useState } from 'react';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { pointerHandlers } from '../../stage/interactions/pointer-handlers.ts';
import { StageMenu } from '../../stage/interactions/StageMenu.tsx';
import { useContextMenu } from '../../stage/interactions/useContextMenu.ts';
import { useKeys } from '../../stage/interactions/useKeys.ts';
import { viewportOf } from '../../stage/layout/viewport.ts';
import { useStageSize } from '../../stage/useStageSize.ts';
import { ColorsContext, useAssignedColors } from '../../stage/workload-colors.ts';
import { createMeasure } from '../drawing/measure.ts';
import { drawnViews } from './registry.ts';

/** Drawings need less room than the Cluster view, so a larger stage magnifies them sooner. */
const NATURAL_SIZE = { width: 930, height: 560 };

interface DrawnViewProps {
  readonly name: keyof typeof drawnViews;
  /** The smallest text while presenting, in CSS pixels. */
  readonly minText: number | undefined;
  readonly isReadOnly: boolean;
}

/** Gives a view its room and zoom, and the gestures and keys that work on everything on the stage. */
export function DrawnView({ name, minText, isReadOnly }: DrawnViewProps) {
  const element = useRef<HTMLDivElement>(null);
  const size = useStageSize(element);
  const [measure] = useState(createMeasure);
  const colors = useAssignedColors(useAppStore().world);
  const { menu, close, handlers } = useContextMenu();
  const onKeyDown = useKeys();
  const viewport = useMemo(() => size && viewportOf(size, minText, NATURAL_SIZE), [size, minText]);
  const room = useMemo(
    () =>
      size &&
      viewport && {
        width: viewport.size.width,
        height: Math.floor((size.height - viewport.margin) / viewport.zoom),
        measure,
      },
    [size, viewport, measure],
  );
  const View = drawnViews[name];
  return (
    <div ref={element} className="drawn-view" {...pointerHandlers} {...(isReadOnly ? {} : { onKeyDown, ...handlers })}>
      <ColorsContext value={colors}>
        {room && (
          <div className="drawn-view__content" style={{ zoom: viewport?.zoom, width: room.width }}>
            <View room={room} />
          </div>
        )}
      </ColorsContext>
      {menu && <StageMenu menu={menu} onClose={close} />}
    </div>
  );
}
