import { useMemo, useRef, useState } from 'react';
import { pointerHandlers } from '../kit/gestures/pointer-handlers.ts';
import { StageMenu } from '../kit/gestures/StageMenu.tsx';
import { useContextMenu } from '../kit/gestures/useContextMenu.ts';
import { useKeys } from '../kit/gestures/useKeys.ts';
import { leastZoom, naturalScale, viewportOf } from '../kit/look/viewport.ts';
import { useStageSize } from '../kit/look/useStageSize.ts';
import { ColorsContext, useAssignedColors } from '../kit/look/workload-colors.ts';
import { useIsLoading } from '../state/hooks/use-loading.ts';
import { useAppStore } from '../state/index.ts';
import { createMeasure } from '../views/drawing/measure.ts';
import { drawnViews } from '../views/registry.ts';
import { STRIP_HEIGHT, useHasTraffic, UsersStrip } from './UsersStrip.tsx';

const LEAST_WIDTH = 280;
/** A lower stage that is only watched, such as a test's on a phone, gives all its room to the view. */
const LEAST_HEIGHT_WITH_STRIP = 220;
const BOTTOM_MARGIN = 4;

interface DrawnViewProps {
  readonly name: keyof typeof drawnViews;
  /** The smallest text while presenting, in CSS pixels. */
  readonly minText: number | undefined;
  readonly isReadOnly: boolean;
}

/** Gives a view its room, the users' requests, and the gestures and keys that work on everything on the stage. */
export function DrawnView({ name, minText, isReadOnly }: DrawnViewProps) {
  const element = useRef<HTMLDivElement>(null);
  const size = useStageSize(element);
  const [measure] = useState(createMeasure);
  const store = useAppStore();
  const colors = useAssignedColors(store.world);
  const isLoading = useIsLoading(store);
  const { menu, close, handlers } = useContextMenu();
  const onKeyDown = useKeys();
  const hasTraffic = useHasTraffic();
  // The History view draws the requests itself, on its time axis.
  const hasStrip = hasTraffic && name !== 'history' && !(isReadOnly && size && size.height < LEAST_HEIGHT_WITH_STRIP);
  const layout = useMemo(() => {
    if (!size) return undefined;
    const zoom = leastZoom(minText);
    const width = Math.max(LEAST_WIDTH, Math.floor((size.width - 2 * viewportOf(size, minText).margin) / zoom));
    const height = (size.height - BOTTOM_MARGIN) / zoom;
    const scale = naturalScale({ width, height });
    const room = { width, height: Math.floor(height - (hasStrip ? STRIP_HEIGHT * scale : 0)), measure };
    return { zoom, room, strip: { zoom: zoom * scale, width: Math.floor(width / scale) } };
  }, [size, minText, hasStrip, measure]);
  const View = drawnViews[name];
  return (
    <div
      ref={element}
      className="drawn-view"
      data-view={name}
      {...pointerHandlers}
      {...(isReadOnly ? {} : { onKeyDown, ...handlers })}
    >
      {layout && !isLoading && (
        <ColorsContext value={colors}>
          <div className="drawn-view__scroll">
            <div className="drawn-view__content" style={{ zoom: layout.zoom, width: layout.room.width }}>
              <View room={layout.room} />
            </div>
          </div>
          {hasStrip && <UsersStrip {...layout.strip} isReadOnly={isReadOnly} />}
        </ColorsContext>
      )}
      {menu && <StageMenu menu={menu} onClose={close} />}
    </div>
  );
}
