import { createContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { isReady, keyOf } from '../../../read-cluster/objects.ts';
import { podsOf } from '../../../read-cluster/workloads.ts';
import { useTexts } from '../../i18n/index.ts';
import { attachmentsOf, type Context, type Description, type PodMark } from '../../kit/attachments/index.ts';
import { refersTo, useAppStore, viewUs, viewUsEvery, type World } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { useWorkloads } from '../desired-state/useWorkloads.ts';
import { contains, type ListedWorkload } from '../desired-state/workloads.ts';
import { useDetailedKey } from '../components/useActor.ts';

export interface AttachmentLine extends Omit<Description, 'markOf'> {
  readonly key: string;
  /** The key of the object that a click selects. */
  readonly target: string;
  /** Whether it is a cause, or the guide or the selection names it. Otherwise only its workload is selected. */
  readonly prominent: boolean;
}

export interface Attachments {
  /** By the key of their workload, prominent ones first. */
  readonly lines: Readonly<Partial<Record<string, readonly AttachmentLine[]>>>;
  /** By the key of their pod. */
  readonly marks: Readonly<Partial<Record<string, PodMark>>>;
}

export const AttachmentsContext = createContext<Attachments>({ lines: {}, marks: {} });

/** Limits on what is examined, so that the cost doesn't grow with the cluster. */
const [MAX_WORKLOADS, MAX_PODS, MAX_LINES] = [30, 24, 12];

/** A workload's pods, including those that are terminating. Those that aren't Ready come first. */
function podsInRow(world: World, { sets }: ListedWorkload) {
  const pods = sets.flatMap(({ key }) => world.object(key) ?? []).flatMap((set) => podsOf(world, set));
  return [...pods.filter((pod) => !isReady(pod)), ...pods.filter(isReady)];
}

/** The lines and pod marks that are relevant now. */
function relevantAttachments(
  workloads: readonly ListedWorkload[],
  shown: readonly string[],
  isConcealed: boolean,
  context: Omit<Context, 'workload' | 'pods' | 'partial' | 'sample'>,
): Attachments {
  const { world, selected } = context;
  const lines: Record<string, AttachmentLine[]> = {};
  const marks: Record<string, PodMark> = {};
  for (const [index, one] of workloads.entries()) {
    const workload = world.object(one.key);
    if (!workload || (index >= MAX_WORKLOADS && !contains(one, selected))) continue;
    const owned = podsInRow(world, one);
    const all = attachmentsOf({
      ...context,
      workload,
      pods: owned.slice(0, MAX_PODS),
      partial: owned.length > MAX_PODS,
    })
      .map((found) => ({ ...found, named: shown.some((reference) => refersTo(reference, found.key)) }))
      // In a challenge, finding the cause is the learner's task.
      .filter(({ named }) => named || !isConcealed)
      .map((found) => ({ ...found, prominent: found.named || found.cause !== undefined }))
      .sort((a, b) => Number(b.prominent) - Number(a.prominent));
    // A selected line keeps its neighbors, so that nothing moves under the pointer. A Service has a card to click.
    const open = contains(one, selected) || all.some(({ key }) => key === selected && !key.startsWith('services/'));
    for (const { markOf, pods, isField, named: _, ...line } of all) {
      const prominent = line.prominent || (line.key === selected && !open);
      for (const pod of pods) {
        const mark = markOf?.(pod);
        const wins = line.key === selected || (mark?.always && keyOf(pod) === selected && !marks[keyOf(pod)]?.tone);
        if (mark && (wins || ((prominent || mark.always) && !marks[keyOf(pod)]))) marks[keyOf(pod)] = mark;
      }
      if ((prominent || open) && (lines[one.key] ??= []).length < MAX_LINES)
        lines[one.key]!.push({ ...line, prominent, target: isField ? one.key : line.key });
    }
  }
  return { lines, marks };
}

const everySecond = viewUsEvery(1_000_000);

/** What the stage shows of the objects that pods use. The same value is returned until that changes. */
export function useAttachments(): Attachments {
  const { t } = useTexts('mechanism');
  const { world, marks, playback, highlight, concealment } = useAppStore();
  const workloads = useWorkloads();
  const selected = useDetailedKey();
  // A Service that is a question's choice has its own bar. Its line here would be inside its workload's outline.
  const shown = useStore(
    highlight,
    useShallow((state) =>
      state.shown.filter((name) => !(name.startsWith('service/') && state.offered?.includes(name))),
    ),
  );
  const isConcealed = useStore(concealment.isOn);
  const second = useThrottled(playback, everySecond, 500);
  const json = useMemo(() => {
    const nowUs = viewUs(playback.getState());
    return JSON.stringify(relevantAttachments(workloads, shown, isConcealed, { world, marks, nowUs, selected, t }));
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `second` says when a cause may have expired
  }, [workloads, shown, isConcealed, world, marks, playback, selected, t, second]);
  return useMemo(() => JSON.parse(json) as Attachments, [json]);
}
