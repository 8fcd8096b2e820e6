// The entry of `cloudModule`: the cloud's API and controllers, and the CSI drivers' sidecars.
export { Cloud } from '../../components/cloud-controller-manager/cloud.ts';
export { cloudControllerManagerProgram } from '../../components/cloud-controller-manager/program.ts';
export { clusterAutoscalerProgram } from '../../components/cluster-autoscaler/program.ts';
export { ClusterSnapshot } from '../../components/kube-scheduler/cluster-snapshot.ts';
export { cloudProgram } from '../../outside/cloud/program.ts';
export { syncAttachment } from '../../outside/storage/attacher.ts';
export { provisionClaim, reclaimVolume } from '../../outside/storage/provisioner.ts';
export { resizeClaim } from '../../outside/storage/resizer.ts';
