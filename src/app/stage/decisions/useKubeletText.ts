import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { useDecision } from './useActivity.ts';

type Step =
  | 'pulling'
  | 'image-pull-back-off'
  | 'started-container'
  | 'back-off'
  | 'killing'
  | 'evicted'
  | 'mounted-volume'
  | 'waits-for-volume'
  | 'refreshed-volume';

/** What a node's kubelet is doing, in a few words. Undefined while it is idle. */
export function useKubeletText(node: string): { readonly text: string; readonly bad: boolean } | undefined {
  const { t } = useTexts('mechanism');
  const mark = useDecision('kubelet', node);
  const running = useStore(
    useAppStore().world.cell('actors', `${node}/kubelet`),
    (actor) => actor?.state === 'running',
  );
  if (!mark || !running) return undefined;
  const { method, params } = mark;
  const step = method.slice('kubelet.'.length);
  if (step === 'probe')
    return { text: t('kubelet.probe', { probe: String(params['probe']).toLowerCase() }), bad: true };
  const restarted = step === 'started-container' && Number(params['restart']) > 0;
  const text = t(`kubelet.${restarted ? 'restarted' : (step as Step)}`, {
    seconds: Number(params['seconds']),
    restart: Number(params['restart']),
  });
  return { text, bad: restarted || /back-off|evicted/.test(step) };
}
