import type { Size } from '../../../../app/kit/look/geometry.ts';
import type { ViewName } from '../../../../protocol/teaching/views.ts';

/** The least room in CSS pixels for a run that is above another, and for one that is beside it. */
const ROW: Size = { width: 600, height: 300 };
const COLUMN: Size = { width: 420, height: 480 };
/** A projector's text is about this much larger. */
const PRESENTED = 1.4;
/** These are read from left to right, so the runs line up when one is above the other. */
const WIDE: readonly ViewName[] = ['history', 'pod', 'queue', 'desired', 'dns', 'webhook'];

/** How two runs in a view share the stage. If only one fits, a switch selects it. */
export function arrangementOf(view: ViewName, stage: Size, isPresented: boolean): 'rows' | 'columns' | 'switch' {
  const zoom = isPresented ? PRESENTED : 1;
  const [width, height] = [stage.width / zoom, stage.height / zoom];
  const fitsRows = width >= ROW.width && height / 2 >= ROW.height;
  const fitsColumns = width / 2 >= COLUMN.width && height >= COLUMN.height;
  if (fitsRows && WIDE.includes(view)) return 'rows';
  return fitsColumns ? 'columns' : 'switch';
}
