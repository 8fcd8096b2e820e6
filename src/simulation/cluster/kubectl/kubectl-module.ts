// The entry of `kubectlModule`: kubectl and the manifests that it can apply without a file.
export { runKubectl } from '../../components/kubectl/index.ts';
export { manifestOf } from './add-on-manifests.ts';
export { downloadBuiltIn } from './published-manifests.ts';
