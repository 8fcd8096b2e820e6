// The entry of `controllersModule`.
export { syncAttachments } from './attachdetach/sync.ts';
export { approveRequest } from './certificates/approving.ts';
export { signRequest } from './certificates/signing.ts';
export { syncCronJob } from './cronjob/sync.ts';
export { syncDaemonSet } from './daemonset/sync.ts';
export { syncBudget } from './disruption/sync.ts';
export { mirrorEndpoints } from './endpointslicemirroring/mirror.ts';
export { Collector } from './garbagecollector/collector.ts';
export { syncJob, releasePods } from './job/sync.ts';
export { syncNamespace } from './namespace/sync.ts';
export { syncClaim, syncVolume } from './persistentvolume/sync.ts';
export { syncAutoscaler } from './podautoscaler/sync.ts';
export { syncToken } from './serviceaccount-token/sync.ts';
export { syncStatefulSet } from './statefulset/sync.ts';
