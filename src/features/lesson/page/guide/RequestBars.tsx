import { useEffect, useRef, useState } from 'react';
import { Marks } from '../../../../app/kit/traffic/Strip.tsx';
import { watchSize } from '../../../../app/ui/watch-size.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import type { RequestCounts } from '../../logic/request-counts.ts';

const MIN_BAR_PIXELS = 9;

interface RequestBarsProps {
  readonly counts: RequestCounts;
  /** The start and the length of the time axis. */
  readonly fromUs: number;
  readonly spanUs: number;
}

/** The share of failed requests over time. Its parent's style gives `.request-bars` a size. */
export function RequestBars({ counts, fromUs, spanUs }: RequestBarsProps) {
  const box = useRef<HTMLDivElement>(null);
  const [[width, height], setSize] = useState([0, 0]);
  useEffect(() => {
    const element = box.current!;
    return watchSize(element, () => setSize([element.clientWidth, element.clientHeight]));
  }, []);
  // Requests are counted once a second, so no bar is shorter.
  const barUs = SECOND_US * Math.ceil((spanUs / SECOND_US) * (MIN_BAR_PIXELS / Math.max(width, MIN_BAR_PIXELS)));
  const marks = Array.from({ length: Math.max(1, Math.round(spanUs / barUs)) }, () => ({ answered: 0, failed: 0 }));
  for (const { atUs, answered, failed } of counts) {
    const mark = marks[Math.floor(Math.max(0, atUs - fromUs) / barUs)] ?? marks.at(-1)!;
    mark.answered += answered;
    mark.failed += failed;
  }
  return (
    <div ref={box} className="request-bars" style={{ contain: 'size' }}>
      <Marks marks={marks} width={width} height={Math.max(1, height - 4)} at={-1} />
    </div>
  );
}
