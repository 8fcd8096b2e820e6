// The entry of `cloudModule`: the control plane components that only a cluster in a cloud has.
export { Cloud } from '../../components/cloud-controller-manager/cloud.ts';
export { cloudControllerManagerProgram } from '../../components/cloud-controller-manager/program.ts';
export { clusterAutoscalerProgram } from '../../components/cluster-autoscaler/program.ts';
export { ClusterSnapshot } from '../../components/kube-scheduler/cluster-snapshot.ts';
