import { forbidden, notFound } from '../../../apimachinery/status.ts';
import { type AdmissionPlugin, type AdmissionWorld, nameForRefusal } from './plugin.ts';

const IMMORTAL = new Set(['default', 'kube-system', 'kube-public']);

/**
 * Rejects new objects in a missing or terminating namespace, and protects system namespaces from deletion. Source:
 * kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go. Differs: there
 * is no wait for a newly created namespace, because the cache never lags behind the server's own writes.
 */
export function namespaceLifecycle(world: AdmissionWorld): AdmissionPlugin {
  return {
    name: 'NamespaceLifecycle',
    admit: (request) => {
      const { operation, group, resource, namespace, name, object } = request;
      if (resource === 'namespaces' && group === '') {
        return operation === 'DELETE' && IMMORTAL.has(name)
          ? forbidden('', resource, name, 'this namespace may not be deleted')
          : object;
      }
      if (namespace === '' || operation === 'DELETE') return object;
      const found = world.lookup('', 'namespaces', '', namespace);
      if (found === undefined) return notFound('', 'namespaces', namespace);
      if (operation !== 'CREATE' || found.status?.phase !== 'Terminating') return object;
      return terminating(
        forbidden(
          group,
          resource,
          nameForRefusal(request),
          `unable to create new content in namespace ${namespace} because it is being terminated`,
        ),
        namespace,
      );
    },
  };
}

function terminating(refusal: ReturnType<typeof forbidden>, namespace: string): ReturnType<typeof forbidden> {
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  };
  return { ...refusal, details: { ...refusal.details, causes: [cause] } };
}
