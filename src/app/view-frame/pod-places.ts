export interface PodPlace {
  readonly element: HTMLElement;
  /** Its box in pixels from the stage's corner, as CSS values. */
  readonly box: Readonly<Record<'left' | 'top' | 'width' | 'height', string>>;
  readonly color: string;
}

/** Each pod that glides needs a layer of its own. */
const MAX_PODS = 60;

/** Where the pods that are in sight on a stage are drawn, by their `data-target`. */
export function podPlaces(stage: HTMLElement): ReadonlyMap<string, PodPlace> {
  const frame = stage.getBoundingClientRect();
  const pods = [...stage.querySelectorAll<HTMLElement>('figure button[data-target^="object pods/"]')];
  return new Map(
    pods.slice(0, MAX_PODS).flatMap((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      if (width === 0 || y < frame.top || y > frame.bottom) return [];
      const box = { left: `${x - frame.x}px`, top: `${y - frame.y}px`, width: `${width}px`, height: `${height}px` };
      return [[element.dataset['target']!, { element, box, color: element.style.getPropertyValue('--workload') }]];
    }),
  );
}
