/**
 * The permissions of every kubelet, where the node authorizer has no more specific check. Source: kubernetes v1.32
 * plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go, NodeRules.
 */
export const nodeRules = `
  create authentication.k8s.io tokenreviews
  create authorization.k8s.io subjectaccessreviews,localsubjectaccessreviews
  read core services
  create,read core nodes
  update,patch core nodes/status
  update,patch core nodes
  create,update,patch core events
  read core pods
  create,delete core pods
  update,patch core pods/status
  create core pods/eviction
  read core secrets,configmaps
  get core persistentvolumeclaims,persistentvolumes
  get core endpoints
  create,read certificates.k8s.io certificatesigningrequests
  get,create,update,patch,delete coordination.k8s.io leases
  get storage.k8s.io volumeattachments
  get,update,patch core persistentvolumeclaims/status
  create core serviceaccounts/token
  read storage.k8s.io csidrivers
  get,create,update,patch,delete storage.k8s.io csinodes
  read node.k8s.io runtimeclasses`;
