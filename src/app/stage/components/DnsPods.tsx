import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { useAppStore } from '../../state/index.ts';
import { PodButton } from '../nodes/PodButton.tsx';
import { useIsOff } from './useActor.ts';

const POD = { width: 72, least: 18, height: 18, gap: 4 };

export const isDnsPod = (key: string): boolean => key.startsWith('pods/kube-system/coredns-');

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
