import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, useConcealed } from '../../state/index.ts';
import { phraseWidth } from '../decisions/body.tsx';
import { useIsOff } from './useActor.ts';

interface ProxyPodNoteProps {
  /** The control plane node that has a card among the nodes. */
  readonly node: string;
  /** The note's place and its room, in stage pixels. */
  readonly left: number;
  readonly top: number;
  readonly width: number;
}

/** Says that the node's kube-proxy pod and its kube-proxy badge are the same process. */
export function ProxyPodNote({ node, left, top, width }: ProxyPodNoteProps) {
  const text = useTexts('controlPlanes').t('proxyPod');
  const isDrawn = useStore(useAppStore().world.podsByNode.cell(node), (keys) =>
    keys.some((key) => key.startsWith('pods/kube-system/kube-proxy-')),
  );
  const isOff = useIsOff(node);
  if (useConcealed() || isOff || !isDrawn || phraseWidth(text, 12.5) > width) return null;
  return (
    <span className="stage-label" style={{ left, top }}>
      {text}
    </span>
  );
}
