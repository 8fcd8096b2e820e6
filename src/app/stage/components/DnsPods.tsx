import { useMemo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { type PlaybackState, useAppStore, viewUs } from '../../state/index.ts';
import { isFailingCall, workloadCalls } from '../../state/queries/calls.ts';
import { useThrottled } from '../../ui/index.ts';
import { PodButton } from '../nodes/PodButton.tsx';
import { useIsOff } from './useActor.ts';

/** Looking at the calls of more pods than this would slow the page down. */
const MAX_PODS = 100;
const POD = { width: 72, least: 18, height: 18, gap: 4 };

export const isDnsPod = (key: string): boolean => key.startsWith('pods/kube-system/coredns-');

/** Whether the app's calls fail because CoreDNS on the control plane doesn't answer. In a challenge, that would give it away. */
export function useDnsFailure(matters: boolean): boolean {
  const { world, playback } = useAppStore();
  const read = useMemo(
    () => (state: PlaybackState) =>
      matters &&
      state.topology?.dns === 'control-plane' &&
      !world.isConcealed &&
      world.ownPods.count('') <= MAX_PODS &&
      workloadCalls(world, viewUs(state)).some(
        (call) => isFailingCall(call) && call.outcome === 'no-dns' && !call.stopped,
      ),
    [world, matters],
  );
  return useThrottled(playback, read, 500);
}

/** CoreDNS's pods on a control plane machine, in a row of at most `width` pixels. */
export function DnsPods({ machine, width }: { readonly machine: string; readonly width: number }) {
  const { t } = useTexts('stage');
  const keys = useStore(useAppStore().world.podsByNode.cell(machine)).filter(isDnsPod);
  const lost = useIsOff(machine) && 'dead';
  if (keys.length === 0) return null;
  const hasNames = keys.length * (POD.width + POD.gap) <= width;
  const pod = { size: hasNames ? 'tile' : 'dot', width: hasNames ? POD.width : POD.least, height: POD.height } as const;
  const podsWidth = keys.length * (pod.width + POD.gap);
  const note = !hasNames ? 'DNS' : lost ? t('machine.noDns') : '';
  return (
    <div className="dns-pods">
      <div className="pod-field" style={{ width: podsWidth, height: pod.height }}>
        {keys.map((podKey, index) => (
          <PodButton
            key={podKey}
            {...{ ...pod, podKey, lost, t, x: index * (pod.width + POD.gap), y: 0 }}
            gone={false}
            first={index === 0}
            mark={undefined}
            note={undefined}
          />
        ))}
      </div>
      {podsWidth + textWidth(note) <= width && note}
    </div>
  );
}
