export { readConfiguration, readFlagsLeniently } from './control-plane.ts';
export { runKubelet, runKubeletLeniently } from './kubelet.ts';
