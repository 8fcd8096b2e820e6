import { KUBELET_UNIT, type KubeletOptions } from '../../components/kubelet/options.ts';
import { kubeletProgram } from '../../components/kubelet/program.ts';
import type { Program } from '../../engine/index.ts';
import type { KubeadmComponents } from './kubeadm-components.ts';
import { configurationModule } from './lazy.ts';

/** A kubelet that reads its flags and configuration files, on machines that have them. */
export const kubeletService = (kubeadmComponents: KubeadmComponents | undefined, options: KubeletOptions): Program =>
  function* (self) {
    if (!kubeadmComponents && !self.machine.disk.has(KUBELET_UNIT)) return yield* kubeletProgram(options)(self);
    const { runKubelet, runKubeletLeniently } = yield* configurationModule.load();
    if (self.engine.leniency.ignoresComponentConfiguration)
      return yield* runKubeletLeniently(self, options, kubeadmComponents);
    yield* runKubelet(self, options, kubeadmComponents);
  };
