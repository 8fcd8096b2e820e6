import type { ApiRequest } from '../../apimachinery/request.ts';
import { cronModule } from '../../kinds/batch/lazy.ts';
import { rareValidationModule } from '../../kinds/lazy.ts';
import { validationModules } from '../../kinds/validation-modules.ts';
import type { LazyModule } from '../../loading/lazy-module.ts';
import { apiFeaturesModule } from './lazy.ts';
import type { KubeApiserverOptions } from './options.ts';

const needsController = /^(certificatesigningrequests|daemonsets|horizontalpodautoscalers|jobs|statefulsets)$/;

/**
 * Returns the modules that a write needs, because validation and admission are synchronous. A CRD, a policy, a quota or
 * a namespace's labels also affect later requests, which can rely on the write that stored them.
 */
export function modulesToWrite(
  { verb, group, resource, subresource, body }: ApiRequest,
  { workloads, volumes }: KubeApiserverOptions['controllerModules'] = { workloads: [], volumes: [] },
): readonly LazyModule[] {
  if (resource === 'pods')
    return subresource !== 'status' && (verb === 'update' || verb === 'patch') ? [rareValidationModule] : [];
  if (group === 'apiextensions.k8s.io' || group === 'admissionregistration.k8s.io')
    return [apiFeaturesModule, ...validationModules];
  if (resource === 'namespaces') return JSON.stringify(body)?.includes('pod-security.') ? [apiFeaturesModule] : [];
  if (resource === 'limitranges' || resource === 'resourcequotas') return [apiFeaturesModule, rareValidationModule];
  if (resource === 'cronjobs') return [rareValidationModule, cronModule, ...workloads];
  if (resource.startsWith('persistentvolume')) return [rareValidationModule, ...workloads, ...volumes];
  if (needsController.test(resource)) return [rareValidationModule, ...workloads];
  return resource === 'ingresses' || resource === 'networkpolicies' ? [rareValidationModule] : [];
}
