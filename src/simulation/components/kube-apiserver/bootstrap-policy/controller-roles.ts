const events = 'create,update,patch core,events.k8s.io events';
const pods = 'list,watch,create,delete,patch core pods';

/** By name of the controller's ServiceAccount. Source: kubernetes v1.32 plugin/pkg/auth/authorizer/rbac/bootstrappolicy/controller_policy.go, buildControllerRoles. */
export const controllerRoles: Readonly<Record<string, string>> = {
  'attachdetach-controller': `list,watch core persistentvolumes,persistentvolumeclaims
    read core nodes
    patch,update core nodes/status
    list,watch core pods
    ${events}
    read,create,delete storage.k8s.io volumeattachments
    read storage.k8s.io csidrivers
    read storage.k8s.io csinodes`,
  'clusterrole-aggregation-controller': 'escalate,read,update,patch rbac.authorization.k8s.io clusterroles',
  'cronjob-controller': `read,update batch cronjobs
    read,create,update,delete,patch batch jobs
    update batch cronjobs/status
    update batch cronjobs/finalizers
    list,watch,delete core pods
    ${events}`,
  'daemon-set-controller': `read extensions,apps daemonsets
    update extensions,apps daemonsets/status
    update extensions,apps daemonsets/finalizers
    list,watch core nodes
    ${pods}
    create core pods/binding
    read,create,delete,update,patch apps controllerrevisions
    ${events}`,
  'deployment-controller': `read,update extensions,apps deployments
    update extensions,apps deployments/status
    update extensions,apps deployments/finalizers
    read,create,update,patch,delete apps,extensions replicasets
    read,update core pods
    ${events}`,
  'disruption-controller': `read extensions,apps deployments
    read apps,extensions replicasets
    read core replicationcontrollers
    read policy poddisruptionbudgets
    read apps statefulsets
    update policy poddisruptionbudgets/status
    patch,update core pods/status
    get * */scale
    ${events}`,
  'endpoint-controller': `read core services,pods
    read,create,update,delete core endpoints
    create core endpoints/restricted
    ${events}`,
  'endpointslice-controller': `read core services,pods,nodes
    update core services/finalizers
    read,create,update,delete discovery.k8s.io endpointslices
    ${events}`,
  'endpointslicemirroring-controller': `read core services,endpoints
    update core services/finalizers
    update core endpoints/finalizers
    read,create,update,delete discovery.k8s.io endpointslices
    ${events}`,
  'expand-controller': `read,update,patch core persistentvolumes
    update,patch core persistentvolumeclaims/status
    read core persistentvolumeclaims
    ${events}
    get core services`,
  'ephemeral-volume-controller': `read core pods
    update core pods/finalizers
    read,create core persistentvolumeclaims
    ${events}`,
  'generic-garbage-collector': `read,patch,update,delete * *
    ${events}`,
  'horizontal-pod-autoscaler': `read autoscaling horizontalpodautoscalers
    update autoscaling horizontalpodautoscalers/status
    get,update * */scale
    list,watch core pods
    list,watch metrics.k8s.io pods
    read custom.metrics.k8s.io *
    read external.metrics.k8s.io *
    ${events}`,
  'job-controller': `read,update,patch batch jobs
    update batch jobs/status
    update batch jobs/finalizers
    ${pods}
    ${events}`,
  'namespace-controller': `read,delete core namespaces
    update core namespaces/finalize,namespaces/status
    read,delete,deletecollection * *`,
  'node-controller': `read,update,delete,patch core nodes
    patch,update core nodes/status
    patch,update core pods/status
    read,delete core pods
    ${events}`,
  'persistent-volume-binder': `read,update,create,delete core persistentvolumes
    update core persistentvolumes/status
    read,update core persistentvolumeclaims
    update core persistentvolumeclaims/status
    read,create,delete core pods
    read storage.k8s.io storageclasses
    list,watch core nodes
    ${events}
    watch core events
    get core services`,
  'pod-garbage-collector': `list,watch,delete core pods
    read core nodes
    patch core pods/status`,
  'replicaset-controller': `read,update apps,extensions replicasets
    update apps,extensions replicasets/status
    update apps,extensions replicasets/finalizers
    ${pods}
    ${events}`,
  'replication-controller': `read,update core replicationcontrollers
    update core replicationcontrollers/status
    update core replicationcontrollers/finalizers
    ${pods}
    ${events}`,
  'resourcequota-controller': `list,watch * *
    update core resourcequotas/status
    ${events}`,
  'route-controller': `list,watch core nodes
    patch core nodes/status
    ${events}`,
  'service-account-controller': `create core serviceaccounts
    ${events}`,
  'service-controller': `read core services
    patch,update core services/status
    list,watch core nodes
    ${events}`,
  'statefulset-controller': `list,watch core pods
    read apps statefulsets
    update apps statefulsets/status
    update apps statefulsets/finalizers
    get,create,delete,update,patch core pods
    get,create,delete,update,patch,list,watch apps controllerrevisions
    read,create core persistentvolumeclaims
    update,delete core persistentvolumeclaims
    update core pods/finalizers
    ${events}`,
  'ttl-controller': `update,patch,list,watch core nodes
    ${events}`,
  'certificate-controller': `read,delete certificates.k8s.io certificatesigningrequests
    update certificates.k8s.io certificatesigningrequests/status,certificatesigningrequests/approval
    approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client-kubelet
    sign certificates.k8s.io signers kubernetes.io/legacy-unknown,kubernetes.io/kube-apiserver-client,kubernetes.io/kube-apiserver-client-kubelet,kubernetes.io/kubelet-serving
    create authorization.k8s.io subjectaccessreviews
    ${events}`,
  'pvc-protection-controller': `read,update core persistentvolumeclaims
    read core pods
    ${events}`,
  'pv-protection-controller': `read,update core persistentvolumes
    ${events}`,
  'ttl-after-finished-controller': `read,delete batch jobs
    ${events}`,
  'root-ca-cert-publisher': `create,update core configmaps
    ${events}`,
  'validatingadmissionpolicy-status-controller': `read admissionregistration.k8s.io validatingadmissionpolicies
    get,patch,update admissionregistration.k8s.io validatingadmissionpolicies/status
    ${events}`,
  'legacy-service-account-token-cleaner': `get core configmaps kube-apiserver-legacy-service-account-token-tracking
    patch,delete core secrets`,
};
