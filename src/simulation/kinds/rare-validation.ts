// The entry of `rareValidationModule`.
export { validateDaemonSet, validateDaemonSetUpdate } from './apps/daemon-set-validation.ts';
export {
  validateStatefulSetCreate,
  validateStatefulSetUpdate,
  validateStatefulSetStatus,
} from './apps/stateful-set-validation.ts';
export { validateAutoscaler, validateAutoscalerStatus } from './autoscaling/validation.ts';
export { validateCronJob, validateCronJobName } from './batch/cron-job-validation.ts';
export { validateJob, validateJobUpdate } from './batch/job-validation.ts';
export { validateSigningRequest, validateSigningStatus } from './certificates/validation.ts';
export { validateClaimUpdate } from './core/claim-update.ts';
export { validateLimitRange } from './core/limit-range-validation.ts';
export { validatePersistentVolume, validateVolumeUpdate } from './core/persistent-volume-validation.ts';
export { ephemeralContainers } from './core/pod/ephemeral-containers.ts';
export { resize } from './core/pod/resize.ts';
export { validatePodUpdate } from './core/pod/validate-update.ts';
export { validateQuota, validateQuotaStatus, validateQuotaUpdate } from './core/quota-validation.ts';
export { validateIngress, validateIngressCreate, validateIngressStatus } from './networking/ingress-validation.ts';
export { validateNetworkPolicy } from './networking/network-policy-validation.ts';
