import { useContext, useEffect, useMemo } from 'react';
import type { LineStart } from '../nodes/slots.ts';
import { ColorsContext, cssColor } from '../workload-colors.ts';
import { TrafficContext } from './backends.ts';

interface EndpointStubsProps {
  readonly node: string;
  /** Where a pod's line starts, if the pod is drawn. It must be stable between renders. */
  readonly startOf: (pod: string) => LineStart | undefined;
  /** The distance from the pod field's top to the node's bottom edge. */
  readonly depth: number;
  /** Whether the node has no power. Its lines then end at its edge. */
  readonly lost: boolean;
}

/** Draws the lines from a node's endpoint pods to its bottom edge, and reports where they start. */
export function EndpointStubs({ node, startOf, depth, lost }: EndpointStubsProps) {
  const { backends, ports, lines } = useContext(TrafficContext);
  const colors = useContext(ColorsContext);
  const stubs = useMemo(() => {
    const here = backends.filter((backend) => backend.node === node);
    return [...new Map(here.map(({ pod, version }) => [pod, version]))].flatMap(([pod, version]) => {
      const start = startOf(pod);
      const hasLine = here.some((backend) => backend.pod === pod && backend.hasLine);
      return start ? { pod, version, hasLine, ...start } : [];
    });
  }, [backends, node, startOf]);
  useEffect(() => {
    if (stubs.length === 0) return undefined;
    ports.setState((before) => new Map([...before, ...stubs.map(({ pod, x, y }) => [pod, { x, y }] as const)]), true);
    return () =>
      ports.setState((before) => new Map([...before].filter(([key]) => !stubs.some(({ pod }) => pod === key))), true);
  }, [ports, stubs]);
  if (!lines || lost) return null;
  return stubs
    .filter(({ hasLine }) => hasLine)
    .map(({ pod, version, x, y, isBeside }) => (
      <i
        key={pod}
        className={isBeside ? 'pod__endpoint pod__endpoint--beside' : 'pod__endpoint'}
        style={{ left: x, top: y, height: depth - y, background: cssColor(colors.get(version)) }}
      />
    ));
}
