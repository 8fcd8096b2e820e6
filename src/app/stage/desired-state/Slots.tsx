import { useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { useMotion, type Motion } from '../motion.ts';
import { assignSlots, type Slots as Assignment } from '../nodes/slots.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import { useWorkloadStyle } from '../../kit/look/workload-colors.ts';
import type { PodSet, SlotPod, SlotState } from './workloads.ts';

/** The distance from one slot to the next, in pixels. With less room than `least`, a bar replaces them. */
const PITCH = { least: 6, narrow: 12, most: 18.5 };

export const slotCountOf = ({ desired, pods }: PodSet): number => Math.max(desired, pods.length);

/** One slot for each pod that a set has or wants. A pod keeps its slot, and a replacement takes the one that is empty. */
export function Slots({ set, pitch }: { readonly set: PodSet; readonly pitch: number }) {
  const { pods, ready } = set;
  const hasPods = !useAppStore().largeCluster.exists;
  const [before, remember] = useState<Assignment>(new Map());
  const color = useWorkloadStyle(pods.at(-1)?.version ?? '');
  const count = slotCountOf(set);
  const style = { ...color, width: count * Math.min(pitch, PITCH.most) || 0 };
  // So short a bar would look like a single slot.
  if (pitch < PITCH.least && style.width < PITCH.most) return null;
  if (!hasPods || pitch < PITCH.least)
    return (
      <span className="slots slots--bar" style={style} aria-hidden="true">
        <i style={{ width: `${(100 * ready) / Math.max(1, count, ready)}%` }} />
      </span>
    );
  // After a scale-down, pods whose slots no longer exist move up.
  const kept = [...before.values()].some((index) => index >= count)
    ? new Map([...before].filter(([, index]) => index < count))
    : before;
  const assignment = assignSlots(
    kept,
    pods.map(({ key }) => key),
  );
  if (assignment !== before) remember(assignment);
  return (
    <span className={classNames('slots', pitch < PITCH.narrow && 'slots--narrow')} style={style} aria-hidden="true">
      {Array.from({ length: count }, (_, index) => (
        <Slot key={index} pod={pods.find(({ key }) => assignment.get(key) === index)} />
      ))}
    </span>
  );
}

function motionFor(state: SlotState | 'missing', before: SlotState | 'missing' | undefined): Motion | undefined {
  if (before === undefined) return state === 'ready' || state === 'done' ? undefined : 'enter';
  if (state === 'failing') return 'fail';
  return state === 'missing' || before === 'ready' ? 'nudge' : 'fillSlot';
}

export function Slot({ pod }: { readonly pod: SlotPod | undefined }) {
  const { t } = useTexts('mechanism');
  const { key = '', state = 'missing', version = '' } = pod ?? {};
  const { selection, highlight } = useAppStore();
  const selected = useStore(selection, (now) => now.selected?.key === key);
  const hovered = useStore(highlight, (now) => now.hovered === key);
  const color = useWorkloadStyle(version);
  const hover = useHover(key);
  return (
    <i
      ref={useMotion<HTMLElement, SlotState | 'missing'>(state, motionFor)}
      className={classNames('slot', `slot--${state}`, (selected || hovered) && 'is-linked')}
      title={`${pod ? `${key.slice(key.lastIndexOf('/') + 1)}: ` : ''}${t(`slot.${state}`)}`}
      {...(pod && { style: color, ...hover, ...targetAttribute({ kind: 'object', key }) })}
    />
  );
}
