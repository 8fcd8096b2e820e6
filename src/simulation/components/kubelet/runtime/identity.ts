import type { Container } from 'kubernetes-types/core/v1.d.ts';
import type { ContainerConfig } from '../../../contracts/cri.ts';
import type { PodObject } from '../context.ts';

/**
 * Returns a container's user and privileges from its own and its pod's security context. Source: kubernetes v1.32
 * pkg/kubelet/kuberuntime/security_context.go, determineEffectiveSecurityContext.
 */
export function identityOf({ spec }: PodObject, container: Container): Pick<ContainerConfig, 'user' | 'security'> {
  const common = spec!.securityContext;
  const own = container.securityContext;
  const user = own?.runAsUser ?? common?.runAsUser;
  const group = own?.runAsGroup ?? common?.runAsGroup;
  const groups = [...(common?.supplementalGroups ?? []), ...(common?.fsGroup === undefined ? [] : [common.fsGroup])];
  const { capabilities, privileged, allowPrivilegeEscalation } = own ?? {};
  const isPlain =
    group === undefined && groups.length === 0 && !capabilities && !privileged && allowPrivilegeEscalation !== false;
  return {
    ...(user === undefined ? {} : { user: String(user) }),
    ...(isPlain
      ? {}
      : {
          security: {
            ...(group === undefined ? {} : { group }),
            groups,
            ...(common?.fsGroup === undefined ? {} : { fsGroup: common.fsGroup }),
            ...(privileged ? { isPrivileged: true } : {}),
            add: capabilities?.add ?? [],
            drop: capabilities?.drop ?? [],
            canGainPrivileges: allowPrivilegeEscalation !== false,
          },
        }),
  };
}
