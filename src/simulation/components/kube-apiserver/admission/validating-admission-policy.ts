import type { PolicyBinding } from '../../../kinds/admissionregistration/policy.ts';
import { type AdmissionPlugin, GROUP, isExempt } from './plugin.ts';
import type { PolicyWorld } from './policy-match.ts';
import { apiFeaturesModule } from '../lazy.ts';

/**
 * Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/dispatcher.go.
 * Differs: a policy's status has no type checking results, and audit annotations aren't recorded. `matchPolicy:
 * Equivalent` considers only one version of each kind.
 */
export function validatingAdmissionPolicy(world: PolicyWorld): AdmissionPlugin {
  return {
    name: 'ValidatingAdmissionPolicy',
    validate: (request) => {
      const bindings = world.list(GROUP, 'validatingadmissionpolicybindings', '') as readonly PolicyBinding[];
      if (bindings.length === 0 || isExempt(request)) return undefined;
      return new (apiFeaturesModule.get().Dispatch)(world, request).dispatch(bindings);
    },
  };
}
