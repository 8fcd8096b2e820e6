import type { Node, NodeTypes } from '@xyflow/react';
import { nameIn, splitObjectKey } from '../../read-cluster/objects.ts';
import type { Target } from '../state/index.ts';
import { lazy } from '../ui/lazy.tsx';
import { ControlPlaneNode } from './components/ControlPlaneNode.tsx';
import { KUBECTL, KubectlNode } from './components/KubectlNode.tsx';
import { LabelsNode } from './components/LabelsNode.tsx';
import { MachineCard } from './components/MachineCard.tsx';
import { MoreNode, type MoreText } from './components/MoreNode.tsx';
import { OutsideNode } from './components/OutsideNode.tsx';
import { WiresNode } from './components/WiresNode.tsx';
import { wrapperAttributes } from '../kit/gestures/targets.ts';
import { LazyGridZone, LazyNodeCell } from './large-cluster/cells.tsx';
import { parseCardId } from './layout/control-plane.ts';
import type { More, Rect } from '../kit/look/geometry.ts';
import { textWidth } from '../kit/look/text-width.ts';
import type { Layout } from './layout/layout.ts';
import type { CardShape } from './layout/node-card.ts';
import { NodeCard } from './nodes/NodeCard.tsx';
import { PendingNode } from './nodes/PendingNode.tsx';
import { EntryNode } from './traffic/EntryNode.tsx';
import { DiskNode } from './disks/DiskNode.tsx';
import { MoreServices } from './traffic/MoreServices.tsx';
import { ServiceNode } from './traffic/ServiceNode.tsx';
import { RequestsNode } from './traffic/RequestsNode.tsx';
import { UsersNode } from './traffic/UsersNode.tsx';

export const nodeTypes: NodeTypes = {
  'control-plane': ControlPlaneNode,
  kubectl: KubectlNode,
  machine: MachineCard,
  wires: WiresNode,
  labels: LabelsNode,
  requests: RequestsNode,
  zone: lazy(() => import('./components/ZoneNode.tsx').then((module) => module.ZoneNode), { skipsText: true }),
  subject: lazy(() => import('./object-layers/ObjectLayerNode.tsx').then((module) => module.ObjectLayerNode)),
  cloud: lazy(() => import('./cloud/CloudNode.tsx').then((module) => module.CloudNode)),
  worker: NodeCard,
  'fleet-cell': LazyNodeCell,
  'fleet-zone': LazyGridZone,
  pending: PendingNode,
  service: ServiceNode,
  'more-services': MoreServices,
  disk: DiskNode,
  more: MoreNode,
  entry: EntryNode,
  users: UsersNode,
  outside: OutsideNode,
};

const ORIGIN = { x: 0, y: 0, width: 1, height: 1 };

/** A graph node that only draws something. The pointer passes through it, except where its content says otherwise. */
const decoration = (id: string, type: string, { x, y, width, height }: Rect, data: object): Node => ({
  id,
  type,
  position: { x, y },
  width,
  height,
  data: { width, height, ...data },
  selectable: false,
  connectable: false,
  draggable: false,
  focusable: false,
  ariaRole: 'none',
});

/** A graph node that is a named, focusable group and stands for `target`. */
const group = (id: string, type: string, rect: Rect, label: string, target: Target, data = {}): Node => ({
  ...decoration(id, type, rect, data),
  focusable: true,
  ariaRole: 'group',
  ariaLabel: label,
  domAttributes: wrapperAttributes(target),
  style: { pointerEvents: 'all' },
});

const listOf = (more: More | undefined, text: MoreText): Node[] =>
  more ? [decoration(text, 'more', more.rect, { keys: more.keys, text })] : [];

const actor = (key: string): Target => ({ kind: 'actor', key });

function entryLabel(key: string): string {
  const { resource, name } = splitObjectKey(key);
  return `${resource === 'services' ? 'Load balancer' : resource === 'gateways' ? 'Gateway' : 'Ingress'} ${name}`;
}

/** A mouse drags a machine, and doesn't pan there. Its description lists its keys. */
function machine(id: string, type: string, rect: Rect & CardShape, name: string, keys: string, label = name): Node {
  const target = { kind: 'object', key: `nodes/${name}` } as const;
  const node = group(id, type, rect, name, target, {
    name,
    label,
    isRow: rect.isRow === true,
    isPlain: rect.isPlain === true,
    hasLargeDaemons: rect.hasLargeDaemons === true,
  });
  const hints = { 'aria-description': keys, 'aria-keyshortcuts': 'Enter P Shift+F10' };
  return { ...node, className: 'nopan', domAttributes: { ...node.domAttributes, ...hints } };
}

/** The graph nodes of a layout, in reading order. `keys` describes a machine's keyboard shortcuts to screen readers. */
export function graphOf(layout: Layout, keys: string): Node[] {
  const { frame, cards, servers, zones, nodes, services, moreServices: more, entries, users, outside } = layout;
  const machines = [...cards].filter(([id]) => parseCardId(id).process === 'control-plane');
  const client = cards.get('kubectl');
  const spare = Math.min(...[...services].map(([key, { width }]) => width - textWidth(layout.serviceLabels.get(key)!)));
  return [
    ...(client ? [group('kubectl', 'kubectl', client, 'kubectl', actor(KUBECTL))] : []),
    decoration('frame', 'control-plane', frame, { layout, keys, name: servers.length === 1 && servers[0]!.machine }),
    // The frames are behind the wires.
    ...(layout.cloud
      ? [{ ...decoration('cloud frame', 'cloud', ORIGIN, { layout, isBackground: true }), zIndex: -2 }]
      : []),
    ...zones.map((zone) => ({ ...decoration(`zone ${zone.name}`, 'zone', zone, { zone }), zIndex: -1 })),
    decoration('wires', 'wires', ORIGIN, { layout }),
    ...(layout.cloud ? [decoration('cloud', 'cloud', ORIGIN, { layout })] : []),
    ...machines.map(([id, rect]) => machine(id, 'machine', rect, servers[parseCardId(id).index]!.machine, keys)),
    decoration('pending', 'pending', layout.pending, {}),
    ...[...nodes].map(([name, rect]) =>
      machine(`worker ${name}`, 'worker', rect, name, keys, layout.nodeLabels.get(name)),
    ),
    ...listOf(layout.moreNodes, 'moreNodes'),
    ...[...services].map(([key, rect]) =>
      group(
        key,
        'service',
        rect,
        `Service ${nameIn(key)}`,
        { kind: 'object', key },
        { label: layout.serviceLabels.get(key), spare },
      ),
    ),
    ...(more
      ? [decoration('more', 'more-services', more.rect, { count: more.keys.length, failing: more.failing })]
      : []),
    ...[...layout.disks].map(([key, rect]) => decoration(key, 'disk', rect, {})),
    ...listOf(layout.moreDisks, 'disk.more'),
    ...[...entries].map(([key, rect]) =>
      group(`entry ${key}`, 'entry', rect, entryLabel(key), { kind: 'object', key }, { subject: key }),
    ),
    ...listOf(layout.moreEntries, 'fleet.more'),
    ...(users ? [group('users', 'users', users, 'Users', actor('users/traffic'))] : []),
    ...[...outside].map(([name, rect]) => group(name, 'outside', rect, name, actor(`outside/${name}`), { name })),
    decoration('requests', 'requests', ORIGIN, { layout }),
    ...(layout.subject ? [decoration('subject', 'subject', ORIGIN, { layout })] : []),
    decoration('labels', 'labels', ORIGIN, { layout }),
  ];
}
