// What the subject layers draw with.
import type { CSSProperties, ReactNode } from 'react';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { useSelected } from '../components/useActor.ts';
import { pathOf } from '../components/WiresNode.tsx';
import { Slot } from '../desired-state/Slots.tsx';
import type { SlotPod } from '../desired-state/workloads.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import type { Point, Rect } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import type { PodReach } from './pod-reach.ts';
import type { Moment } from './choose-layer.ts';

export interface LayerProps {
  readonly moment: Moment;
  readonly layout: Layout;
  /** The space for its cards. */
  readonly area: Rect;
  /** The objects to draw, with their keys. */
  readonly objects: readonly (readonly [string, ObjectRecord])[];
  readonly reach: (pod: string) => PodReach | undefined;
}

interface ObjectCardProps {
  readonly objectKey: string;
  readonly record: ObjectRecord;
  readonly className: string;
  readonly style?: CSSProperties;
  readonly children: ReactNode;
}

/** An API object under its kind and name. It can be selected like any other. */
export function ObjectCard({ objectKey: key, record: { object }, className, style, children }: ObjectCardProps) {
  const title = `${object.kind} ${object.metadata.name}`;
  // A Service's name and tab stop belong to its card under the nodes.
  const hasCard = key.startsWith('services/');
  return (
    <div
      className={classNames('card subject-card nopan', className, useSelected(key) && 'is-selected')}
      style={style}
      {...(!hasCard && { role: 'group', 'aria-label': title, tabIndex: 0 })}
      {...useHover(key)}
      {...targetAttribute({ kind: 'object', key })}
    >
      <b className="subject-card__title" title={title}>
        {title.replace(/^CustomResourceDefinition/, 'CRD')}
      </b>
      {children}
    </div>
  );
}

/** More slots than this would be too thin to count. */
const MAX_SLOTS = 12;

export function PodSlots({ pods }: { readonly pods: readonly (SlotPod | undefined)[] }) {
  return (
    <span className="subject-slots" aria-hidden="true">
      {pods.slice(0, MAX_SLOTS).map((pod, index) => (
        <Slot key={index} pod={pod} />
      ))}
      {pods.length > MAX_SLOTS && `+${pods.length - MAX_SLOTS}`}
    </span>
  );
}

/** A line from a point above the nodes to a pod, or a ring around a pod that no line can reach. */
export function PodLink({ from, to: { rect, line } }: { readonly from: Point; readonly to: PodReach }) {
  if (!line) return <rect x={rect.x - 2} y={rect.y - 2} width={rect.width + 4} height={rect.height + 4} rx={8} />;
  const [{ x, y }, inside] = [line[0]!, pathOf(line)];
  const middle = (from.y + y) / 2;
  return (
    <>
      <path className="subject-lines__halo" d={inside} />
      <path d={`M${from.x} ${from.y} C${from.x} ${middle + 8} ${x} ${middle - 8} ${x} ${y} ${inside}`} />
    </>
  );
}
