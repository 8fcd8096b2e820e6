import type { NodeProps } from '@xyflow/react';
import { memo, useContext } from 'react';
import { useStore } from 'zustand';
import { shortNames } from '../../kit/names/short-names.ts';
import { fitsIn } from '../layout/names.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import type { Size } from '../../kit/look/geometry.ts';
import { useWorkloadStyle } from '../../kit/look/workload-colors.ts';
import { isHighlighted, useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { useSelected } from '../components/useActor.ts';
import { DISK_WIDTH } from '../layout/service-row.ts';
import { TrafficContext } from '../traffic/backends.ts';
import { STORAGE, type DrawnDisk } from './useDisks.ts';
import './disks.css';

interface DiskProps {
  readonly disk: DrawnDisk;
  /** The size of its cylinder. */
  readonly size: Size;
  /** `labeled` has its label and status beside it, `small` its name on it, and `local` its label after it. */
  readonly look: 'labeled' | 'small' | 'local';
}

/** A cylinder, in the color of the workload that is using it. */
export function DiskShape({ disk, size: { width, height }, look }: DiskProps) {
  const { key, volume, name, label, status, isStuck, wires } = disk;
  const user = wires.find((wire) => wire.disk === 'mounted' && !wire.dead);
  const style = useWorkloadStyle(user?.version ?? '');
  const selected = useSelected(key);
  const isNamed = useStore(useAppStore().highlight, (state) =>
    [key, volume, STORAGE].some((one) => isHighlighted(state, one)),
  );
  const [rx, ry] = [width / 2 - 1, Math.min(5, height / 6)];
  return (
    <div
      className={classNames(
        `disk disk--${look} nopan`,
        user && 'disk--used',
        isStuck && 'disk--stuck',
        selected && 'is-selected',
        isNamed && 'is-highlighted',
      )}
      style={style}
      role="group"
      aria-label={label}
      aria-description={status}
      title={`${label}: ${status}`}
      tabIndex={0}
      {...useHover(key)}
      {...targetAttribute({ kind: 'object', key })}
    >
      <b>{look === 'small' ? name : label}</b>
      {look === 'labeled' && <span>{status}</span>}
      <svg width={width} height={height} aria-hidden="true">
        <path d={`M1 ${ry + 1}V${height - ry - 1}a${rx} ${ry} 0 0 0 ${2 * rx} 0V${ry + 1}`} />
        <ellipse cx={width / 2} cy={ry + 1} rx={rx} ry={ry} />
      </svg>
    </div>
  );
}

/** A network disk. It isn't on any node, so it stays when its pod or that pod's node is gone. */
export const DiskNode = memo(function DiskNode({ id, width = 0, height = 0 }: NodeProps) {
  const { disks } = useContext(TrafficContext);
  const disk = disks.find(({ key }) => key === id);
  const names = shortNames(
    disks.map(({ name }) => name),
    fitsIn(width - 6),
  );
  const isLabeled = width > DISK_WIDTH.small;
  const size = { width: isLabeled ? DISK_WIDTH.cylinder : width, height };
  const name = names.get(disk?.name ?? '')!;
  return disk && <DiskShape disk={{ ...disk, name }} size={size} look={isLabeled ? 'labeled' : 'small'} />;
});
