import { nodeRules } from './node-rules.ts';

/** `aggregates` is the label of the roles aggregated into this one. `joins` is this role's own aggregation label. */
export interface BootstrapRole {
  readonly name: string;
  readonly rules?: string;
  readonly aggregates?: string;
  readonly joins?: string;
}

const events = 'create,update,patch core,events.k8s.io events';
const exec = 'pods/attach,pods/proxy,pods/exec,pods/portforward';
const apps =
  'statefulsets,statefulsets/scale,daemonsets,deployments,deployments/scale,deployments/rollback,replicasets,replicasets/scale';
const signers = (name: string): string => `approve certificates.k8s.io signers kubernetes.io/${name}`;

/** Source: kubernetes v1.32 plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go, ClusterRoles. */
export const clusterRoles: readonly BootstrapRole[] = [
  { name: 'cluster-admin', rules: '* * *\n* *' },
  {
    name: 'system:monitoring',
    rules: 'get /metrics,/metrics/slis,/livez,/readyz,/healthz,/livez/*,/readyz/*,/healthz/*',
  },
  {
    name: 'system:discovery',
    rules: 'get /livez,/readyz,/healthz,/version,/version/,/openapi,/openapi/*,/api,/api/*,/apis,/apis/*',
  },
  {
    name: 'system:basic-user',
    rules:
      'create authorization.k8s.io selfsubjectaccessreviews,selfsubjectrulesreviews\ncreate authentication.k8s.io selfsubjectreviews',
  },
  { name: 'system:public-info-viewer', rules: 'get /livez,/readyz,/healthz,/version,/version/' },
  { name: 'admin', aggregates: 'admin' },
  { name: 'edit', aggregates: 'edit', joins: 'admin' },
  { name: 'view', aggregates: 'view', joins: 'edit' },
  {
    name: 'system:aggregate-to-admin',
    joins: 'admin',
    rules: 'create authorization.k8s.io localsubjectaccessreviews\nall rbac.authorization.k8s.io roles,rolebindings',
  },
  {
    name: 'system:aggregate-to-edit',
    joins: 'edit',
    rules: `
    read core ${exec},secrets,services/proxy
    impersonate core serviceaccounts
    write core pods,${exec}
    create core pods/eviction
    write core replicationcontrollers,replicationcontrollers/scale,serviceaccounts,services,services/proxy,persistentvolumeclaims,configmaps,secrets,events
    create core serviceaccounts/token
    write apps ${apps}
    write autoscaling horizontalpodautoscalers
    write batch jobs,cronjobs
    write extensions daemonsets,deployments,deployments/scale,deployments/rollback,ingresses,replicasets,replicasets/scale,replicationcontrollers/scale,networkpolicies
    write policy poddisruptionbudgets
    write networking.k8s.io networkpolicies,ingresses
    all coordination.k8s.io leases`,
  },
  {
    name: 'system:aggregate-to-view',
    joins: 'view',
    rules: `
    read core pods,replicationcontrollers,replicationcontrollers/scale,serviceaccounts,services,services/status,endpoints,persistentvolumeclaims,persistentvolumeclaims/status,configmaps
    read core limitranges,resourcequotas,bindings,events,pods/status,resourcequotas/status,namespaces/status,replicationcontrollers/status,pods/log
    read core namespaces
    read discovery.k8s.io endpointslices
    read apps controllerrevisions,statefulsets,statefulsets/status,statefulsets/scale,daemonsets,daemonsets/status,deployments,deployments/status,deployments/scale,replicasets,replicasets/status,replicasets/scale
    read autoscaling horizontalpodautoscalers,horizontalpodautoscalers/status
    read batch jobs,jobs/status,cronjobs,cronjobs/status
    read extensions daemonsets,daemonsets/status,deployments,deployments/scale,deployments/status,ingresses,ingresses/status,replicasets,replicasets/scale,replicasets/status,replicationcontrollers/scale,networkpolicies
    read policy poddisruptionbudgets,poddisruptionbudgets/status
    read networking.k8s.io networkpolicies,ingresses,ingresses/status`,
  },
  { name: 'system:heapster', rules: 'read core events,pods,nodes,namespaces\nread extensions deployments' },
  { name: 'system:node', rules: nodeRules },
  { name: 'system:node-problem-detector', rules: `get core nodes\npatch core nodes/status\n${events}` },
  {
    name: 'system:kubelet-api-admin',
    rules: 'read core nodes\nproxy core nodes\n* core nodes/proxy,nodes/metrics,nodes/stats,nodes/log',
  },
  { name: 'system:node-bootstrapper', rules: 'create,read certificates.k8s.io certificatesigningrequests' },
  {
    name: 'system:auth-delegator',
    rules: 'create authentication.k8s.io tokenreviews\ncreate authorization.k8s.io subjectaccessreviews',
  },
  { name: 'system:kube-aggregator', rules: 'read core services,endpoints' },
  {
    name: 'system:kube-controller-manager',
    rules: `
    ${events}
    create coordination.k8s.io leases
    get,update coordination.k8s.io leases kube-controller-manager
    create core secrets,serviceaccounts
    delete core secrets
    get core namespaces,secrets,serviceaccounts,configmaps
    update core secrets,serviceaccounts
    create authentication.k8s.io tokenreviews
    create authorization.k8s.io subjectaccessreviews
    list,watch * *
    create core serviceaccounts/token`,
  },
  { name: 'system:kube-dns', rules: 'list,watch core services,endpoints' },
  {
    name: 'system:persistent-volume-provisioner',
    rules: `
    read,create,delete core persistentvolumes
    read,update core persistentvolumeclaims
    read storage.k8s.io storageclasses
    watch core events
    ${events}`,
  },
  {
    name: 'system:certificates.k8s.io:certificatesigningrequests:nodeclient',
    rules: 'create certificates.k8s.io certificatesigningrequests/nodeclient',
  },
  {
    name: 'system:certificates.k8s.io:certificatesigningrequests:selfnodeclient',
    rules: 'create certificates.k8s.io certificatesigningrequests/selfnodeclient',
  },
  {
    name: 'system:volume-scheduler',
    rules:
      'read,update,patch core persistentvolumes\nread storage.k8s.io storageclasses\nread,update,patch core persistentvolumeclaims',
  },
  { name: 'system:certificates.k8s.io:legacy-unknown-approver', rules: signers('legacy-unknown') },
  { name: 'system:certificates.k8s.io:kubelet-serving-approver', rules: signers('kubelet-serving') },
  { name: 'system:certificates.k8s.io:kube-apiserver-client-approver', rules: signers('kube-apiserver-client') },
  {
    name: 'system:certificates.k8s.io:kube-apiserver-client-kubelet-approver',
    rules: signers('kube-apiserver-client-kubelet'),
  },
  {
    name: 'system:service-account-issuer-discovery',
    rules: 'get /.well-known/openid-configuration,/.well-known/openid-configuration/,/openid/v1/jwks,/openid/v1/jwks/',
  },
  {
    name: 'system:node-proxier',
    rules: `list,watch core services,endpoints\nread core nodes\n${events}\nlist,watch discovery.k8s.io endpointslices`,
  },
  {
    name: 'system:kube-scheduler',
    rules: `
    ${events}
    create coordination.k8s.io leases
    get,update coordination.k8s.io leases kube-scheduler
    read core nodes
    read,delete core pods
    create core pods/binding,bindings
    patch,update core pods/status
    read core replicationcontrollers,services
    read apps,extensions replicasets
    read apps statefulsets
    read policy poddisruptionbudgets
    read core persistentvolumeclaims,persistentvolumes
    create authentication.k8s.io tokenreviews
    create authorization.k8s.io subjectaccessreviews
    read storage.k8s.io csinodes
    read core namespaces
    read storage.k8s.io csidrivers
    read storage.k8s.io csistoragecapacities
    read storage.k8s.io volumeattachments`,
  },
];
