import { useStore } from 'zustand';
import { useAppStore } from '../../state/index.ts';
import { isExternalEtcd, type ApiServer } from '../layout/control-plane.ts';
import type { Layout } from '../layout/layout.ts';
import { pathOf } from './WiresNode.tsx';

/** The links from each API server to the load balancer, and to the line that joins the external etcd members. */
export function ServerLinks({ layout: { servers, cardWires } }: { readonly layout: Layout }) {
  const ends = [
    ...servers.flatMap(({ toEtcd }) => toEtcd?.at(-1) ?? []),
    ...[...cardWires].flatMap(([id, wire]) => (isExternalEtcd(id) ? wire[0]! : [])),
  ].sort((a, b) => a.x - b.x);
  return (
    <svg className="wires server-links" width={1} height={1} aria-hidden="true">
      {servers.map(({ machine, toBalancer = [], toEtcd = [] }) => (
        <Links key={machine} actor={`${machine}/kube-apiserver`} toBalancer={toBalancer} toEtcd={toEtcd} />
      ))}
      <g className="wire">
        <path className="server-links__etcd" d={pathOf(ends)} />
      </g>
    </svg>
  );
}

interface LinksProps extends Required<Pick<ApiServer, 'toBalancer' | 'toEtcd'>> {
  readonly actor: string;
}

function Links({ actor, toBalancer, toEtcd }: LinksProps) {
  const isStopped = useStore(useAppStore().world.cell('actors', actor), (record) => record?.state === 'stopped');
  return (
    <g className={`wire wire--${isStopped ? 'off' : 'whole'}`}>
      <path d={pathOf(toBalancer)} />
      <path className="server-links__etcd" d={pathOf(toEtcd)} />
    </g>
  );
}
