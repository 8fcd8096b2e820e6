import { useContext, useEffect, useMemo } from 'react';
import { classNames } from '../../ui/class-names.ts';
import { pathOf } from '../components/WiresNode.tsx';
import { diskLine, podLine, type LineExit, type PodLine } from '../nodes/pod-line.ts';
import type { Grid, Slots } from '../nodes/slots.ts';
import { ColorsContext, workloadStyle } from '../../kit/look/workload-colors.ts';
import { lineClassOf, portKeyOf, TrafficContext } from './backends.ts';

interface EndpointWiresProps {
  readonly node: string;
  /** The pods that are drawn. */
  readonly slots: Slots;
  readonly grid: Grid;
  readonly exit: LineExit;
}

/** The largest radius of the corner between a branch and its trunk, in pixels. */
const CORNER = 7;

function branchOf({ points: [socket, corner, ...rest] }: PodLine): string {
  if (rest.length === 0) return pathOf(corner ? [socket!, corner] : []);
  const radius = Math.min(CORNER, Math.abs(corner!.x - socket!.x));
  const { x, y } = corner!;
  const before = x - Math.sign(x - socket!.x) * radius;
  return `M${socket!.x} ${y}H${before}Q${x} ${y} ${x} ${y + radius}${pathOf(rest).replace('M', 'L')}`;
}

/** Draws a socket and a branch for each endpoint on a node whose Service has wires, and the disks' wires. Reports their ways. */
export function EndpointWires({ node, slots, grid, exit }: EndpointWiresProps) {
  const { backends, ports } = useContext(TrafficContext);
  const colors = useContext(ColorsContext);
  const wires = useMemo(() => {
    const here = backends.filter((backend) => backend.node === node && slots.has(backend.pod));
    return here.map((backend) => {
      const slot = slots.get(backend.pod)!;
      return { ...backend, ...(backend.disk ? diskLine(grid, slot, exit, slots) : podLine(grid, slot, exit)) };
    });
  }, [backends, node, slots, grid, exit]);
  useEffect(() => {
    const mine = new Map(wires.map((wire) => [portKeyOf(wire), wire.points] as const));
    if (mine.size === 0) return undefined;
    ports.setState((before) => new Map([...before, ...mine]), true);
    return () => ports.setState((before) => new Map([...before].filter(([key]) => !mine.has(key))), true);
  }, [ports, wires]);
  // A trunk that a working pod shares with a failing one isn't red.
  const drawn = wires.filter(({ hasLine }) => hasLine).sort((a, b) => Number(b.fails) - Number(a.fails));
  if (drawn.length === 0) return null;
  const lookOf = (wire: (typeof wires)[number], className: string) => ({
    className: classNames(className, lineClassOf(wire)),
    style: workloadStyle(colors.get(wire.version)),
  });
  return (
    <svg className="pod-lines" width={1} height={1} aria-hidden="true">
      {drawn.map((wire) => (
        <path key={portKeyOf(wire)} d={branchOf(wire)} {...lookOf(wire, 'branch')} />
      ))}
      {drawn
        .filter(({ disk }) => !disk)
        .map((wire) => (
          <circle
            key={wire.pod}
            cx={wire.socket.x}
            cy={wire.socket.y}
            r={grid.height >= 24 ? 3.2 : 2.4}
            data-endpoint={wire.pod.split('/').at(-1)}
            {...lookOf(wire, 'socket')}
          />
        ))}
    </svg>
  );
}
