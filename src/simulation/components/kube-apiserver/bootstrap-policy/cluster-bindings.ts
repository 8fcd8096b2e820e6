/** Binds a ClusterRole to subjects, written as `user:NAME`, `group:NAME` or `account:NAMESPACE/NAME`. */
interface BootstrapBinding {
  readonly name: string;
  readonly subjects: readonly string[];
}

/** Source: kubernetes v1.32 plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go, ClusterRoleBindings. */
export const clusterBindings: readonly BootstrapBinding[] = [
  { name: 'cluster-admin', subjects: ['group:system:masters'] },
  { name: 'system:monitoring', subjects: ['group:system:monitoring'] },
  { name: 'system:discovery', subjects: ['group:system:authenticated'] },
  { name: 'system:basic-user', subjects: ['group:system:authenticated'] },
  { name: 'system:public-info-viewer', subjects: ['group:system:authenticated', 'group:system:unauthenticated'] },
  { name: 'system:node-proxier', subjects: ['user:system:kube-proxy'] },
  { name: 'system:kube-controller-manager', subjects: ['user:system:kube-controller-manager'] },
  { name: 'system:kube-dns', subjects: ['account:kube-system/kube-dns'] },
  { name: 'system:kube-scheduler', subjects: ['user:system:kube-scheduler'] },
  { name: 'system:volume-scheduler', subjects: ['user:system:kube-scheduler'] },
  // Kubelets get their rights from the node authorizer.
  { name: 'system:node', subjects: [] },
  { name: 'system:service-account-issuer-discovery', subjects: ['group:system:serviceaccounts'] },
];
