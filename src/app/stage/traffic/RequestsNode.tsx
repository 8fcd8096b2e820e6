import type { Node, NodeProps } from '@xyflow/react';
import { memo, useContext, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useConcealed } from '../../state/index.ts';
import { pathOf } from '../components/WiresNode.tsx';
import type { Layout } from '../layout/layout.ts';
import { useMotion, type Motion } from '../motion.ts';
import { ColorsContext, workloadStyle } from '../../kit/look/workload-colors.ts';
import { lineClassOf, portKeyOf, TrafficContext } from './backends.ts';
import { RequestDots } from './RequestDots.tsx';
import { endpointPaths, legsOf, requestPaths, wayOf, type EndpointPath } from './request-paths.ts';
import { entryLine } from './traffic-lines.ts';
import { classNames } from '../../ui/class-names.ts';
import { CallArrows } from './CallArrows.tsx';
import { useTallies } from './useTallies.ts';
import { useStreams } from './useStreams.ts';

/** Counts arrive once per virtual second. */
const RECENT_US = 1_500_000;
const DETACH_MS = 600;

/** The endpoints on one trunk share its line. */
const trunkOf = ({ backend, inside }: EndpointPath): string =>
  `${backend.service} ${backend.node} ${inside[0]!.x} ${inside[0]!.y}`;

/** The lines from Services and disks to their pods' nodes, the calls, the requests, and a cross on a Service without endpoints. */
export const RequestsNode = memo(function RequestsNode({
  data: { layout },
}: NodeProps<Node<{ readonly layout: Layout }>>) {
  const { backends, entries, ports } = useContext(TrafficContext);
  const known = useStore(ports);
  const endpoints = useMemo(() => endpointPaths(layout, backends, known), [layout, backends, known]);
  const detached = useDetached(endpoints);
  const { tallies } = useTallies(RECENT_US);
  const latest = [...new Map(tallies.map((tally) => [`${tally.service}:${tally.port}`, tally])).values()];
  const streams = useStreams();
  // Users know that a request failed, but not where.
  const requests = requestPaths(layout, endpoints, useConcealed() ? [] : latest, (tally) =>
    legsOf(
      layout,
      entries,
      streams.find(({ service, port }) => service === tally.service && port === tally.port) ?? tally,
    ),
  );
  const used = streams
    .filter((stream) => stream.requestsPerSecond > 0)
    .flatMap((stream) => legsOf(layout, entries, stream).map(({ wires }) => [pathOf(wires[0]!), true] as const));
  const routed = entries.flatMap(({ key, rules, works }) =>
    rules.flatMap(({ service }) => {
      const [from, to] = [layout.entries.get(key), layout.services.get(service)];
      return from && to ? [[pathOf(entryLine(layout, from, to)), works] as const] : [];
    }),
  );
  const attached = useMemo(() => endpoints.filter(({ backend }) => backend.hasLine), [endpoints]);
  const wires = useMemo(() => attached.map(wayOf), [attached]);
  const failingFirst = (a: EndpointPath, b: EndpointPath): number => Number(b.backend.fails) - Number(a.backend.fails);
  // Of the paths that share a line, the last one is drawn, so it stays while any is attached, and is red only if all fail.
  const lined = [...detached.filter(({ backend }) => backend.hasLine), ...attached.toSorted(failingFirst)];
  const drawn = new Map(lined.map((path) => [trunkOf(path), path]));
  const failures = requests.flatMap((path) => (path.reachesNode !== undefined ? [] : path.wires.at(-1)!.at(-1)!));
  return (
    <>
      <svg className="wires requests" width={1} height={1} aria-hidden="true">
        {[...new Map([...routed, ...used])].map(([d, works]) => (
          <path key={d} d={d} className={works ? undefined : 'requests__unserved'} />
        ))}
        {/* A stretch that working lines share with a failed one isn't red. */}
        {[...drawn]
          .sort(([, a], [, b]) => failingFirst(a, b))
          .map(([key, path]) => (
            <EndpointLine key={key} path={path} attached={endpoints.includes(path)} />
          ))}
      </svg>
      {[...new Map(failures.map((at) => [`${at.x} ${at.y}`, at]))].map(([key, { x, y }]) => (
        <i key={key} className="request-failure" style={{ left: x, top: y }} aria-hidden="true" data-text="✕" />
      ))}
      <CallArrows arrows={layout.arrows} />
      <RequestDots paths={requests} wires={wires} />
    </>
  );
});

const motionFor = (attached: boolean): Motion => (attached ? 'attach' : 'detach');

function EndpointLine({
  path: { backend, line },
  attached,
}: {
  readonly path: EndpointPath;
  readonly attached: boolean;
}) {
  const color = useContext(ColorsContext).get(backend.version);
  return (
    <path
      ref={useMotion<SVGPathElement, boolean>(attached, motionFor)}
      className={classNames('endpoint-line', !attached && 'endpoint-line--detached', lineClassOf(backend))}
      d={pathOf(line)}
      pathLength={backend.disk === 'waiting' ? undefined : 1}
      style={workloadStyle(color)}
    />
  );
}

/** The paths that were endpoints a moment ago, so that their lines can retract. */
function useDetached(endpoints: readonly EndpointPath[]): readonly EndpointPath[] {
  const [state, setState] = useState({ endpoints, detached: [] as readonly EndpointPath[] });
  if (state.endpoints !== endpoints) {
    const ids = new Set(endpoints.map(({ backend }) => portKeyOf(backend)));
    setState({
      endpoints,
      detached: [...state.detached, ...state.endpoints].filter((path) => !ids.has(portKeyOf(path.backend))),
    });
  }
  const count = state.detached.length;
  useEffect(() => {
    if (count === 0) return undefined;
    const timer = setTimeout(() => setState((before) => ({ ...before, detached: [] })), DETACH_MS);
    return () => clearTimeout(timer);
  }, [count]);
  return state.detached;
}
