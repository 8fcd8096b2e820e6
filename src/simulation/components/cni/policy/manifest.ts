/** The RBAC objects for the NetworkPolicy agent. They're applied during cluster setup, like Calico's and Cilium's. */
export const networkPolicyManifest = `apiVersion: v1
kind: ServiceAccount
metadata:
  name: network-policy
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: network-policy
rules:
- apiGroups: [""]
  resources: [pods, namespaces]
  verbs: [list, watch]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: network-policy
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: network-policy
subjects:
- kind: ServiceAccount
  name: network-policy
  namespace: kube-system
`;
