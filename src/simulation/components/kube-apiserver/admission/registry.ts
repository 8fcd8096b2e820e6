import type { Release } from '../../../versions/index.ts';
import type { Access } from '../access.ts';
import { certificates } from './certificates.ts';
import { persistentVolumeClaimResize } from './claim-resize.ts';
import { defaultIngressClass } from './default-ingress-class.ts';
import { defaultStorageClass } from './default-storage-class.ts';
import { defaultTolerationSeconds } from './default-toleration-seconds.ts';
import { limitRanger } from './limit-ranger.ts';
import { namespaceLifecycle } from './namespace-lifecycle.ts';
import { nodeRestriction } from './node-restriction.ts';
import type { AdmissionPlugin, Loopback } from './plugin.ts';
import { podResizeValidator } from './pod-resize.ts';
import { podSecurity } from './pod-security/plugin.ts';
import { priority } from './priority.ts';
import { rbacEscalation } from '../rbac/escalation.ts';
import { resourceQuota } from './resource-quota.ts';
import { runtimeClass } from './runtime-class.ts';
import { serviceAccount } from './service-account.ts';
import { type CountingWorld, simulatorLimits } from './simulator-limits.ts';
import { storageObjectInUseProtection } from './storage-protection.ts';
import { taintNodesByCondition } from './taint-nodes-by-condition.ts';
import type { PolicyWorld } from './policy-match.ts';
import { podTopologyLabels } from './topology-labels.ts';
import { validatingAdmissionPolicy } from './validating-admission-policy.ts';

interface AdmissionOptions {
  readonly notReadyTolerationSeconds: number;
  readonly unreachableTolerationSeconds: number;
  readonly loopback: Loopback;
  readonly access: Access;
  readonly release: Release;
}

/**
 * The admission plugins in the order that they run. Source: kubernetes v1.32 pkg/kubeapiserver/options/plugins.go,
 * AllOrderedPlugins.
 */
export function admissionPlugins(
  world: PolicyWorld & CountingWorld,
  options: AdmissionOptions,
): readonly AdmissionPlugin[] {
  return [
    namespaceLifecycle(world),
    limitRanger(world),
    serviceAccount(world),
    nodeRestriction(world),
    taintNodesByCondition,
    podSecurity(world),
    priority(world),
    defaultTolerationSeconds(options.notReadyTolerationSeconds, options.unreachableTolerationSeconds),
    defaultStorageClass(world),
    storageObjectInUseProtection,
    persistentVolumeClaimResize(world),
    runtimeClass(world),
    defaultIngressClass(world),
    ...(options.release.has('PodTopologyLabelsAdmission') ? [podTopologyLabels(world)] : []),
    ...(options.release.has('PodResizeValidator') ? [podResizeValidator(world)] : []),
    certificates(options.access, options.loopback),
    rbacEscalation(options.access),
    validatingAdmissionPolicy(world),
    simulatorLimits(world),
    resourceQuota(world, options.loopback),
  ];
}
