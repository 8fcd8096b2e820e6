import { useContext, useEffect, useMemo } from 'react';
import { pathOf } from '../components/WiresNode.tsx';
import type { Point } from '../layout/geometry.ts';
import { ColorsContext, cssColor } from '../workload-colors.ts';
import { TrafficContext } from './backends.ts';

interface EndpointStubsProps {
  readonly node: string;
  /** A pod's line for the Service with this index, if the pod is drawn. It must be stable between renders. */
  readonly lineOf: (pod: string, service: number) => readonly Point[] | undefined;
  /** Whether the node has no power. Its lines then end at its edge. */
  readonly lost: boolean;
}

/** Draws the lines from a node's endpoint pods to its bottom edge, and reports where they run. */
export function EndpointStubs({ node, lineOf, lost }: EndpointStubsProps) {
  const { backends, ports, lines } = useContext(TrafficContext);
  const colors = useContext(ColorsContext);
  const stubs = useMemo(() => {
    const here = backends.filter((backend) => backend.node === node);
    const services = [...new Set(here.flatMap(({ service, hasLine }) => (hasLine ? service : [])))];
    return [...new Map(here.map(({ pod, version }) => [pod, version]))].flatMap(([pod, version]) => {
      const lined = here.find((backend) => backend.pod === pod && backend.hasLine);
      const points = lineOf(pod, lined ? services.indexOf(lined.service) : 0);
      return points ? { pod, version, hasLine: lined !== undefined, points } : [];
    });
  }, [backends, node, lineOf]);
  useEffect(() => {
    if (stubs.length === 0) return undefined;
    ports.setState((before) => new Map([...before, ...stubs.map(({ pod, points }) => [pod, points] as const)]), true);
    return () =>
      ports.setState((before) => new Map([...before].filter(([key]) => !stubs.some(({ pod }) => pod === key))), true);
  }, [ports, stubs]);
  if (lines !== 'pods' || lost || stubs.length === 0) return null;
  return (
    <svg className="pod-lines" width={1} height={1} aria-hidden="true">
      {stubs.map(
        ({ pod, version, hasLine, points }) =>
          hasLine && <path key={pod} d={pathOf(points)} style={{ stroke: cssColor(colors.get(version)) }} />,
      )}
    </svg>
  );
}
