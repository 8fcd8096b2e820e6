import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, useConcealed } from '../../state/index.ts';
import { phraseWidth } from '../decisions/body.tsx';

interface StaticPodsNoteProps {
  /** The control plane node that has a card among the nodes. */
  readonly node: string;
  /** The note's place and its room, in stage pixels. */
  readonly left: number;
  readonly top: number;
  readonly width: number;
}

/** Says that the control plane's cards and the node's static pods are the same processes. */
export function StaticPodsNote({ node, left, top, width }: StaticPodsNoteProps) {
  const { t } = useTexts('controlPlanes');
  const stage = useTexts('stage');
  const mirrorPod = `pods/kube-system/kube-apiserver-${node}`;
  const isDrawn = useStore(useAppStore().world.podsByNode.cell(node), (keys) => keys.includes(mirrorPod));
  const texts = [t('staticPods.long', { node }), t('staticPods.short')];
  const text = texts.find((one) => phraseWidth(one, 12.5) <= width);
  if (useConcealed() || !isDrawn || !text) return null;
  return (
    <span className="stage-label stage-label--explained" style={{ left, top }} title={stage.t('pod.staticHelp')}>
      {text}
    </span>
  );
}

/** Says that the node's kube-proxy pod and its kube-proxy badge are the same process. */
export function ProxyPodNote({ node, left, top, width }: StaticPodsNoteProps) {
  const text = useTexts('controlPlanes').t('proxyPod');
  const isDrawn = useStore(useAppStore().world.podsByNode.cell(node), (keys) =>
    keys.some((key) => key.startsWith('pods/kube-system/kube-proxy-')),
  );
  if (useConcealed() || !isDrawn || phraseWidth(text, 12.5) > width) return null;
  return (
    <span className="stage-label" style={{ left, top }}>
      {text}
    </span>
  );
}
