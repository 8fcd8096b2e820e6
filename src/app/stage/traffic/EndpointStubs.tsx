import { useContext, useEffect, useMemo } from 'react';
import { pathOf } from '../components/WiresNode.tsx';
import type { ServiceLines } from '../nodes/pod-line.ts';
import type { Slots } from '../nodes/slots.ts';
import { ColorsContext, cssHue } from '../workload-colors.ts';
import { TrafficContext } from './backends.ts';

interface EndpointStubsProps {
  readonly node: string;
  /** The pods that are drawn. */
  readonly slots: Slots;
  /** The lines to the pods in these slots, for the Service with this index. It must be stable between renders. */
  readonly linesOf: (endpoints: readonly number[], service: number) => ServiceLines;
  /** Whether the node has no power. Its lines then end at its edge. */
  readonly lost: boolean;
}

/**
 * Draws the end of each Service's line inside a node, and from there the lines of the pods that fail or are selected.
 * It reports the way to every endpoint, for the requests.
 */
export function EndpointStubs({ node, slots, linesOf, lost }: EndpointStubsProps) {
  const { backends, ports } = useContext(TrafficContext);
  const colors = useContext(ColorsContext);
  const bundles = useMemo(() => {
    const here = backends
      .filter((backend) => backend.node === node && slots.has(backend.pod))
      .sort((a, b) => Number(b.hasLine) - Number(a.hasLine));
    // Services that select the same pods share their lines.
    const once = here.filter((backend) => here.find(({ pod }) => pod === backend.pod) === backend);
    return [...new Set(once.map(({ service }) => service))].map((service, index) => {
      const pods = once.filter((backend) => backend.service === service);
      const endpoints = pods.map(({ pod }) => slots.get(pod)!);
      return { service, pods, ...linesOf(endpoints, index) };
    });
  }, [backends, node, slots, linesOf]);
  useEffect(() => {
    const mine = new Map(bundles.flatMap(({ pods, own }) => pods.map(({ pod }, at) => [pod, own[at]!] as const)));
    if (mine.size === 0) return undefined;
    ports.setState((before) => new Map([...before, ...mine]), true);
    return () => ports.setState((before) => new Map([...before].filter(([key]) => !mine.has(key))), true);
  }, [ports, bundles]);
  const lined = bundles.filter(({ pods }) => pods[0]!.hasLine);
  if (lost || lined.length === 0) return null;
  return (
    <svg className="pod-lines" width={1} height={1} aria-hidden="true">
      {lined.map(({ service, pods, own, shared, arrow, arrow: [tip] }) => (
        <g key={service} style={{ color: cssHue(colors.get(pods[0]!.version)) }}>
          {pods.map(
            ({ pod, version, ownLine }, at) =>
              ownLine && (
                <path
                  key={pod}
                  d={pathOf(own[at]!)}
                  data-pod={pod}
                  style={{ color: ownLine === 'fails' ? 'var(--bad-fill)' : cssHue(colors.get(version)) }}
                />
              ),
          )}
          {tip && <path d={pathOf(pods.some(({ ownLine }) => ownLine) ? shared : arrow)} />}
          {tip && !pods.some(({ ownLine }) => ownLine) && (
            <polygon points="-5,7 5,7 0,-1" transform={`translate(${tip.x} ${tip.y})`} />
          )}
        </g>
      ))}
    </svg>
  );
}
