// The entry of `kubectlModule`: kubectl and the manifests that it can apply without a file.
import { kubeletFeaturesModule } from '../../components/kubelet/lazy.ts';
import * as kubeletFeatures from '../../components/kubelet/rare-features.ts';

export { runKubectl } from '../../components/kubectl/index.ts';
export { manifestOf } from './add-on-manifests.ts';
export { downloadBuiltIn } from './published-manifests.ts';

// These come with kubectl, so that `logs` and `exec` don't wait for a second download.
kubeletFeaturesModule.provide(kubeletFeatures);
