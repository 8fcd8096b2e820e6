import { useStore } from 'zustand';
import { isStaticPod } from '../../../read-cluster/pods.ts';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import './static-pod-note.css';

/** Explains what a static pod is, if the pod is one. */
export function StaticPodNote({ podKey }: { readonly podKey: string }) {
  const { t } = useTexts('controlPlanes');
  const stage = useTexts('stage');
  const isStatic = useStore(store().world.cell('objects', podKey), (record) => record && isStaticPod(record));
  if (!isStatic) return null;
  const isComponent = /^pods\/kube-system\/(etcd|kube-(apiserver|scheduler|controller-manager))-/.test(podKey);
  return (
    <p className="card--well static-pod-note" role="note">
      {stage.t('pod.staticHelp')} {isComponent && t('staticPods.component')}
    </p>
  );
}
