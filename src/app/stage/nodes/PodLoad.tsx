import type { LoadReading } from '../../../protocol/index.ts';
import { formatNumber } from '../../i18n/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { percentOf } from '../../state/queries/traffic.ts';
import { hasPileRoom } from './pod-load.ts';
import type { Translate } from './PodFace.tsx';
import './pod-load.css';

interface PodLoadProps {
  readonly load: LoadReading;
  readonly width: number;
  readonly height: number;
  /** The free height under the pod. */
  readonly below?: number;
  readonly t: Translate;
}

/** The distance between two dots of a queue. */
const PITCH = 8;
/** The width of a pile with its label. */
const QUEUE_WIDTH = 68;
const [COLUMNS, MAX_ROWS] = [3, 5];
/** A lower pod has its bar on its bottom edge. */
const ROOMY_HEIGHT = 50;

/** A busy pod's CPU bar and the pile of its waiting requests, if there is room under it. */
export function PodLoad({ load, width, height, below = 0, t }: PodLoadProps) {
  const { waiting } = load;
  const rows = Math.min(MAX_ROWS, Math.floor((below - 2) / PITCH));
  const hasPile = waiting > 0 && hasPileRoom({ width, below });
  // The pile grows ever more slowly, because a queue can have thousands of requests.
  const dots = Math.min(rows * COLUMNS, Math.ceil(Math.sqrt(waiting)));
  return (
    <>
      <span
        className={classNames('pod-cpu', height >= ROOMY_HEIGHT && 'pod-cpu--roomy', waiting > 0 && 'pod-cpu--full')}
      >
        <i style={{ width: `${Math.min(100, percentOf(load))}%` }} />
      </span>
      {hasPile && (
        <span className="pod-queue" style={{ left: Math.min(width / 2 - 12, width - QUEUE_WIDTH) }}>
          <span className="pod-queue__dots">
            {Array.from({ length: dots }, (_, index) => (
              <i key={index} />
            ))}
          </span>
          <span className="pod-queue__text">
            <b data-text={formatNumber(waiting)} />
            <span data-text={t('load.queue')} />
          </span>
        </span>
      )}
    </>
  );
}
