import type { Node, NodeProps } from '@xyflow/react';
import { memo, useContext } from 'react';
import { useStore } from 'zustand';
import type { LinkRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { VerdictsContext } from '../decisions/useVerdicts.ts';
import { actorOf, parseCardId } from '../layout/control-plane.ts';
import type { Point } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { placeOf } from '../layout/route.ts';
import { useHidden } from '../useHidden.ts';
import { useActorState, useIsOff } from './useActor.ts';

export const pathOf = (points: readonly Point[]): string =>
  points.map(({ x, y }, index) => `${index === 0 ? 'M' : 'L'}${x} ${y}`).join(' ');

/** The connections between the API server and its clients. */
export const WiresNode = memo(function WiresNode({ data: { layout } }: NodeProps<Node<{ readonly layout: Layout }>>) {
  const { wires, cards, outside, nodes, servers, lane, held } = layout;
  const isDown = useActorState(`${servers[0]!.machine}/kube-apiserver`) === 'stopped' && servers.length === 1;
  // The scheduler's verdicts use the same space as the labels.
  const labeled = useContext(VerdictsContext) === undefined;
  return (
    <svg className={isDown ? 'wires wires--down' : 'wires'} width={1} height={1} aria-hidden="true">
      {held && <rect className="wires__home" {...held.home} rx={10} />}
      {[...wires].map(([id, points]) => (
        <Wire
          key={id}
          points={points}
          pull={held?.id !== id ? undefined : held.isPulled ? 'taut' : 'held'}
          client={outside.has(id) ? `outside/${id}` : cards.has(id) ? actorOf(id, servers) : id}
          server={`${servers[parseCardId(id).index]!.machine}/kube-apiserver`}
          labelY={
            labeled && points.length === 2 && (nodes.get(id)?.width ?? 0) >= 100
              ? lane.y + Math.min(14, lane.height / 2 + 3)
              : undefined
          }
        />
      ))}
    </svg>
  );
});

interface WireProps {
  readonly points: readonly Point[];
  /** The machine or actor at the far end. */
  readonly client: string;
  readonly server: string;
  /** Set while its card is dragged. A `taut` wire snaps when the card is released. */
  readonly pull: 'held' | 'taut' | undefined;
  /** The baseline of the label that names a fault. Undefined if there is no room for one. */
  readonly labelY: number | undefined;
}

function Wire({ points, client, server, pull, labelY }: WireProps) {
  const { t } = useTexts('stage');
  const { fault, ms = 0 } = useWireFault(client, server);
  const isHidden = useHidden();
  // A node's wire is its kubelet's connection.
  if (isHidden(server) || isHidden(client.includes('/') ? client : `${client}/kubelet`)) return null;
  const path = pathOf(points);
  return (
    <g className={`wire wire--${fault ?? pull ?? 'whole'}`} data-wire={client}>
      <path d={path} />
      <path className="wire__reach" d={path} />
      {fault && fault !== 'off' && labelY !== undefined && (
        <text x={points[0]!.x} y={labelY}>
          {fault === 'slow' ? t('slow', { ms }) : `✂ ${t('cut')}`}
        </text>
      )}
    </g>
  );
}

/** The fault that affects a wire, with the added latency in milliseconds if it is slow. */
function useWireFault(
  client: string,
  server: string,
): { readonly fault?: 'off' | 'cut' | 'slow'; readonly ms?: number } {
  const { world } = useAppStore();
  const machine = client.includes('/') ? placeOf(client).machine : client;
  const isOff = useIsOff(machine);
  const keys = useStore(world.linkFaults.cell(''));
  const isStopped = useStore(world.cell('actors', client), (record) => record?.state === 'stopped');
  // Inside a control plane machine without power, its header already reports the fault.
  if (isOff && machine === placeOf(server).machine) return {};
  if (isOff || isStopped) return { fault: 'off' };
  const links = keys
    .flatMap((key) => world.get('links', key) ?? [])
    .filter((link) => joins(link, client, machine, server));
  if (links.some(({ cut }) => cut)) return { fault: 'cut' };
  const extraUs = Math.max(0, ...links.map((link) => link.extraUs));
  return extraUs > 0 ? { fault: 'slow', ms: Math.round(extraUs / 1_000) } : {};
}

function joins({ a, b }: LinkRecord, client: string, machine: string, server: string): boolean {
  const isClient = (end: string): boolean =>
    end === client || end === machine || (!client.includes('/') && placeOf(end).machine === client);
  const isServer = (end: string): boolean =>
    end === '*' || end === server || end === placeOf(server).machine || end === placeOf(server).component;
  return (isClient(a) && isServer(b)) || (isClient(b) && isServer(a));
}
