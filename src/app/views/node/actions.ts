import { translate } from '../../i18n/index.ts';
import { fault } from '../../kit/gestures/actions.ts';
import { store } from '../../state/index.ts';
import type { MenuItem } from '../../ui/index.ts';
import type { Machine } from './machine.ts';

const SAMPLE_FILE = 'static-web.yaml';
const SAMPLE = `apiVersion: v1
kind: Pod
metadata:
  name: static-web
spec:
  containers:
  - name: web
    image: nginx:1.27
`;
/** kubeadm's manifests. Stopping one of these components moves its file out of the directory. */
const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

function toggleSample({ name: target, host }: Machine): void {
  const exists = host.manifests.includes(SAMPLE_FILE);
  const type = exists ? 'remove-manifest' : 'write-manifest';
  void store().actAndNotify(
    { type: 'fault', fault: type, target, file: SAMPLE_FILE, ...(!exists && { manifest: SAMPLE }) },
    `fault ${type} ${target} file=${SAMPLE_FILE}`,
  );
}

/** Stops a process that is running, and starts one that isn't. One that keeps exiting counts as running. */
export function toggleOf({ id, component: name, state, restart }: Machine['kubelet']): {
  label: string;
  onSelect: () => void;
} {
  const verb = state === 'frozen' ? 'thaw' : state === 'running' || restart ? 'stop' : 'start';
  return { label: translate('nodeView')(`action.${verb}`, { name }), onSelect: () => fault(verb, id) };
}

/** What can be done to a machine that has power, other than to its kubelet. */
export function machineActions(machine: Machine): MenuItem[] {
  const t = translate('nodeView');
  const { name, host } = machine;
  const { world } = store();
  const moves = COMPONENTS.filter((component) => world.get('actors', `${name}/${component}`)).map((component) => {
    const file = `${component}.yaml`;
    const verb = host.manifests.includes(file) ? 'stop' : 'start';
    const label = t(verb === 'stop' ? 'action.moveOut' : 'action.moveBack', { file });
    return { label, onSelect: () => fault(verb, `${name}/${component}`) };
  });
  const fills = (['memory', 'disk'] as const).map((resource) => {
    const isFilled = world.get('machines', name)?.filled?.includes(resource) === true;
    const percent = isFilled ? 0 : resource === 'memory' ? 100 : 95;
    const label = t(`action.${isFilled ? 'free' : 'fill'}.${resource}`);
    return { label, onSelect: () => fault(`fill-${resource}`, name, { percent }) };
  });
  const label = t(host.manifests.includes(SAMPLE_FILE) ? 'action.removeStatic' : 'action.addStatic');
  return [
    { label, onSelect: () => toggleSample(machine) },
    ...moves,
    toggleOf(machine.runtime),
    ...fills,
    { label: t('action.powerOff'), danger: true, onSelect: () => fault('power-off', name) },
  ].map((item) => ({ id: item.label, ...item }));
}
