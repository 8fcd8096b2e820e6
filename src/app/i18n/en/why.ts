/**
 * Sentences for the reasons that components give, by their message key. Besides the reason's own values there are
 * `name` (the last part of what it is about), `machine` (where the component runs) and `component` (the start of the
 * key, which `*` stands for in a shared sentence). A key that is not here is shown as it came: see `why.ts`.
 */
export const why: Readonly<Record<string, string>> = {
  'cloud.healthy':
    "{{node}} passed the cloud load balancer's health check, so it receives traffic for the Service {{name}}.",
  'cloud.unhealthy':
    '{{node}} failed three health checks, so the cloud load balancer stopped sending it traffic for the Service {{name}}.',
  'cloud-controller-manager.load-balancer-ensured':
    'The cloud created a load balancer for the Service {{name}}, with the external address {{address}}.',
  'cloud-controller-manager.load-balancer-failed':
    "The cloud controller manager couldn't set up a load balancer for the Service {{name}}: {{message}}. It will retry.",
  'cloud-controller-manager.node-initialized':
    'The cloud controller manager initialized {{name}} as a {{type}} in {{zone}}. Pods can now be scheduled on it.',
  'cloud-controller-manager.node-deleted':
    'The machine {{name}} no longer exists in the cloud, so the cloud controller manager deleted its Node.',
  'cloud-controller-manager.route-created':
    'The cloud controller manager created a route that sends pod traffic for {{cidr}} to {{name}}.',
  'cloud-controller-manager.route-failed':
    "The cloud controller manager couldn't create a route to {{name}}, so other nodes can't reach its pods: {{message}}. It retries every 10 s.",
  'cluster-autoscaler.scale-up-failed':
    "The cluster autoscaler couldn't add a node for {{name}}: {{message}}. It retries in {{seconds}} s.",
  'cluster-autoscaler.scaled-up':
    'No node has room for {{name}}, so the cluster autoscaler is scaling up from {{from}} to {{to}} nodes.',
  'cluster-autoscaler.not-scaled-up':
    "{{name}} wouldn't fit on a new node either, so the cluster autoscaler isn't adding one: {{message}}.",
  'cluster-autoscaler.backed-off':
    'A recent scale-up failed, so the cluster autoscaler waits a few minutes before adding a node for {{name}}.',
  'cluster-autoscaler.at-most':
    'The cluster autoscaler has reached its maximum of {{max}} nodes, so {{name}} stays Pending until there is room.',
  'cluster-autoscaler.removing':
    'The cluster autoscaler is removing {{name}}: only {{percent}}% of it is requested, and its pods fit on other nodes.',
  'cluster-autoscaler.removal-failed': "The cluster autoscaler couldn't remove {{name}}: {{message}}.",
  'containerd.pulled': 'containerd on {{machine}} pulled the image {{image}}: {{size}} in {{seconds}} s.',
  'deployment.created-replicaset':
    'The Deployment controller created the ReplicaSet {{replicaset}} for revision {{revision}} of {{name}}, with {{replicas}} replicas.',
  'deployment.hash-collision':
    'Another pod template has the same hash as {{replicaset}}, so the Deployment controller computes a new one.',
  'deployment.history-cleaned':
    'The Deployment controller deleted the old ReplicaSet {{replicaset}}, because revisionHistoryLimit is {{limit}}.',
  'deployment.progress': 'The rollout of {{name}} {{reason}}.',
  'deployment.progress/NewReplicaSetCreated': 'has started with a new ReplicaSet',
  'deployment.progress/FoundNewReplicaSet': 'is reusing an existing ReplicaSet',
  'deployment.progress/ReplicaSetUpdated': 'is progressing',
  'deployment.progress/NewReplicaSetAvailable': 'is complete: every pod runs the desired version',
  'deployment.progress/ProgressDeadlineExceeded': 'has exceeded its progress deadline',
  'deployment.progress/DeploymentPaused': 'is paused',
  'deployment.progress/DeploymentResumed': 'has resumed',
  'deployment.progress/ReplicaSetCreateError': 'failed to create its ReplicaSet',
  'deployment.scaled':
    'The Deployment controller scaled the ReplicaSet {{replicaset}} from {{from}} to {{to}}: {{reason}}.',
  'deployment.scaled/surge': 'maxSurge allows more new pods',
  'deployment.scaled/complete': 'the new version has all the replicas it needs',
  'deployment.scaled/unhealthy': 'unhealthy old pods are removed first',
  'deployment.scaled/available': 'enough pods are available to remove old ones',
  'deployment.scaled/recreate': 'the Recreate strategy stops all old pods first',
  'deployment.scaled/proportional': 'the change is split between the versions',
  'deployment.scaled/scale': 'the desired replica count changed',
  'deployment.scaled/saturated': 'the new version is fully available',
  'dns.unanswered':
    '{{name}} tried to resolve {{host}}, but no DNS server responds at {{server}}. To install CoreDNS, run “kubectl apply -f examples/dns.yaml”.',
  'endpointslice.mirrored':
    'The mirroring controller copied the custom Endpoints of the Service {{service}} into EndpointSlices.',
  'endpointslice.updated': 'The EndpointSlice controller updated the endpoints of the Service {{name}}.',
  'etcd.elected': 'A majority of etcd members elected {{member}} as the leader for term {{term}}.',
  'etcd.added':
    'An etcd member was added on {{member}}. It counts toward the quorum even before it starts: {{quorum}} of {{voters}} must agree.',
  'etcd.learner':
    "The etcd member on {{member}} is a learner: it receives all data but can't vote until it has caught up.",
  'etcd.promoted':
    'The etcd member on {{member}} has caught up and can vote. The quorum is now {{quorum}} of {{voters}}.',
  'etcd.removed':
    'The etcd member on {{member}} was removed and is shutting down. The quorum is now {{quorum}} of {{voters}}.',
  'etcd.joined': 'The new etcd member on {{member}} has started. The leader is replicating its data to it.',
  'garbagecollector.deleted':
    'The garbage collector deleted the {{kind}} {{name}}, because its owner {{owner}} no longer exists.',
  'container.own-mistake': 'A program in {{name}} exited because of a bug in Kubeglass, not in your code: {{problem}}',
  'internet.stood-in':
    '{{name}} sent a request to {{host}}, outside the cluster. The simulation has no internet access, so it returns a placeholder page.',
  'kube-apiserver.webhook-failed':
    "The API server couldn't reach the webhook {{webhook}}, so it rejected a request for {{resource}}.",
  'kube-apiserver.webhook-ignored':
    "The API server couldn't reach the webhook {{webhook}}, and skipped it because its failurePolicy is Ignore.",
  'kube-apiserver.certificate-expired':
    "The API server's certificate or its CA has expired, so {{client}} refused to connect.",
  'kube-apiserver.client-expired':
    'The client certificate of {{client}} has expired, so the API server rejected its request.',
  'kube-apiserver.unauthorized':
    'kube-apiserver rejected the token or certificate of this {{verb}} request. It has expired, has the wrong signer or audience, or its ServiceAccount was deleted.',
  'kube-apiserver.forbidden':
    'RBAC denied the request, because no role bound to {{user}} (groups: {{groups}}) allows it: {{message}}',
  'kube-apiserver.rejected': 'kube-apiserver rejected the request with {{code}} {{reason}}: {{message}}',
  'kube-proxy.synced': 'kube-proxy on {{machine}} updated its rules: {{changed}} of {{services}} Services changed.',
  'kube-scheduler.bound':
    'kube-scheduler chose {{node}} for {{name}}: it scored highest of the {{feasible}} nodes that fit.',
  'kube-scheduler.bound-only': "kube-scheduler chose {{node}} for {{name}}: it's the only node that fits.",
  'kube-scheduler.failed': 'kube-scheduler found no node for {{name}}: {{message}}',
  'kube-scheduler.preempted':
    'kube-scheduler preempted {{name}} on {{node}} to make room for {{by}}, which has a higher priority.',
  'kubelet.back-off':
    'The container {{container}} of {{name}} keeps exiting, so the kubelet on {{machine}} waits {{seconds}} s before restarting it.',
  'kubelet.deleted': 'All containers of {{name}} have stopped, so the kubelet on {{machine}} deleted the Pod object.',
  'kubelet.image-pull-back-off':
    "The kubelet on {{machine}} couldn't pull the image {{image}}. It retries in {{seconds}} s.",
  'kubelet.killing':
    'The kubelet on {{machine}} is stopping the container {{container}} of {{name}}, with a grace period of {{gracePeriodSeconds}} s.',
  'kubelet.node-not-ready': 'The kubelet reports that {{name}} is NotReady.',
  'kubelet.node-ready': 'The kubelet reports that {{name}} is Ready.',
  'kubelet.node-registered': 'The kubelet on {{machine}} registered its node with the API server.',
  'kubelet.probe': 'The {{probe}} probe of {{container}} in {{name}} {{result}}.',
  'kubelet.probe/failure': 'is failing',
  'kubelet.probe/pending': "hasn't passed yet",
  'kubelet.probe/success': 'succeeded',
  'kubelet.pulling': 'The kubelet on {{machine}} is pulling the image {{image}} for {{name}}.',
  'kubelet.ready': '{{name}} is Ready and can receive traffic.',
  'network-policy.kept-out':
    'Traffic from {{other}} to port {{port}} of {{name}} was blocked: no NetworkPolicy ({{policies}}) allows this ingress.',
  'network-policy.kept-in':
    'Traffic from {{name}} to port {{port}} of {{other}} was blocked: no NetworkPolicy ({{policies}}) allows this egress.',
  'network-policy.kept-from-names':
    "{{name}} can't resolve names: no NetworkPolicy ({{policies}}) allows egress to DNS on port 53. This rule is easy to forget.",
  'program.not-played':
    "{{name}} runs “{{program}}”, which uses {{what}}. Kubeglass doesn't simulate that, so it runs a placeholder server instead. The server uses the port number from the source code and responds with the first string in that code.",
  'serviceaccount-token.filled':
    'The token controller signed a token for the ServiceAccount {{account}} and stored it in the Secret {{name}}.',
  'serviceaccount-token.dropped':
    'The token controller deleted the Secret {{name}}, because its ServiceAccount no longer exists.',
  'certificate.approved':
    'The certificate signing request {{name}} was approved automatically, because {{requestor}} may request its own certificate.',
  'certificate.signed': 'The request {{name}} is approved, so its signer issued the certificate for {{subject}}.',
  'certificate.refused': 'The signer refused to sign the request {{name}}: {{problem}}',
  'clusterrole-aggregation.updated':
    'The aggregation controller updated the ClusterRole {{name}} from other ClusterRoles. It now has {{rules}} rules.',
  'kubelet.refreshed-volume':
    'The source of the volume {{volume}} in {{name}} changed, so the kubelet on {{machine}} updated its files during the next pod sync.',
  'kubelet.resize-started':
    'The kubelet on {{machine}} has room for the new size of {{name}}, and resizes it in place.',
  'kubelet.resize-deferred':
    'The kubelet on {{machine}} defers the resize of {{name}} until other pods free enough resources.',
  'kubelet.resize-infeasible':
    '{{name}} keeps its size, because the new request is more than {{machine}} can allocate.',
  'kubelet.restart-all':
    'An exit code matched a RestartAllContainers rule, so the kubelet restarts every container of {{name}}.',
  'kubelet.rejected': 'The kubelet on {{machine}} rejected {{name}}: {{reason}}.',
  'kubelet.static-pod':
    'The kubelet on {{machine}} runs the static pod {{name}} from its manifest directory, without the scheduler.',
  'kubelet.static-pod-removed':
    'The manifest of {{name}} was removed from {{machine}}, so the kubelet is stopping the pod.',
  'kubelet.mirrored':
    'The kubelet on {{machine}} created a mirror pod, so that the static pod {{name}} is visible in the API.',
  'kubelet.shutting-down':
    '{{machine}} is shutting down. Its kubelet rejects new pods and terminates the running ones, critical pods last.',
  'kubelet.started-container':
    'The kubelet on {{machine}} started the container {{container}} of {{name}} from {{image}}.',
  'namespace.undiscovered':
    "{{namespace}} stays Terminating, because the namespace controller can't list the resources of {{apis}}.",
  'namespace.emptied': 'The namespace controller is deleting the objects in {{namespace}}: {{remaining}} left.',
  'namespace.finalized': 'The namespace {{namespace}} is empty, so it can now be deleted.',
  'nodeipam.allocated': 'The node IPAM controller assigned the pod CIDR {{cidr}} to {{node}}.',
  'nodelifecycle.all-zones-down':
    'No node in any zone is Ready. The node lifecycle controller assumes that its own connection is broken and evicts nothing.',
  'nodelifecycle.pod-not-ready':
    "{{node}} isn't Ready, so the node lifecycle controller marked {{pod}} not ready. Traffic moves to other pods well before eviction.",
  'nodelifecycle.tainted': 'The node lifecycle controller tainted {{node}} with {{taint}}:{{effect}}.',
  'nodelifecycle.unknown':
    '{{node}} has sent no heartbeat for {{seconds}} s, so the node lifecycle controller set its status to Unknown.',
  'nodelifecycle.untainted': 'The node lifecycle controller removed the taint {{taint}}:{{effect}} from {{node}}.',
  'nodelifecycle.zone-state': '{{zone}}: {{state}}.',
  'nodelifecycle.zone-state/Normal': 'enough nodes are Ready again',
  'nodelifecycle.zone-state/PartialDisruption':
    'only {{ready}} nodes are Ready and {{notReady}} are not, so eviction slows down or stops',
  'nodelifecycle.zone-state/FullDisruption': 'no node is Ready',
  'podgc.deleted': 'The pod garbage collector deleted {{pod}}: {{reason}}.',
  'podgc.deleted/terminated': 'the cluster has too many finished pods',
  'podgc.deleted/out-of-service': 'its node is out of service',
  'podgc.deleted/orphaned': 'its node no longer exists',
  'podgc.deleted/unscheduled': 'it was terminating and had no node',
  'podgc.quarantine':
    '{{node}} no longer exists. The pod garbage collector deletes its pods unless it returns within {{seconds}} s.',
  'replicaset.created-pod': 'The ReplicaSet {{replicaset}} has too few pods, so the ReplicaSet controller created one.',
  'replicaset.deleted-pod':
    'The ReplicaSet {{replicaset}} has too many pods, so its controller deleted {{pod}}: {{reason}}.',
  'replicaset.deleted-pod/unassigned': "it wasn't scheduled yet",
  'replicaset.deleted-pod/pending': 'it was still Pending',
  'replicaset.deleted-pod/not-ready': "it wasn't Ready",
  'replicaset.deleted-pod/deletion-cost': 'it had the lowest pod-deletion-cost',
  'replicaset.deleted-pod/doubled-up': 'its node runs other replicas',
  'replicaset.deleted-pod/ready-shorter': 'it became Ready last',
  'replicaset.deleted-pod/restarts': 'it had more restarts',
  'replicaset.deleted-pod/younger': 'it was the newest',
  'replicaset.deleted-pod/all': 'the desired count is 0',
  'serviceaccount.created': 'The ServiceAccount controller created the default ServiceAccount in {{namespace}}.',
  'tainteviction.cancelled': '{{node}} recovered in time, so the eviction of {{pod}} was canceled.',
  'tainteviction.evicted':
    '{{pod}} no longer tolerates the taint on {{node}}, so the taint eviction controller evicted it.',
  'tainteviction.scheduled':
    '{{pod}} tolerates the taint on {{node}} for {{seconds}} s (tolerationSeconds), and then it will be evicted.',
  'cronjob.skipped': 'The CronJob {{name}} skipped this run, because the previous one is still running ({{reason}}).',
  'cronjob.started': 'The CronJob {{cronjob}} created the Job {{job}} on schedule.',
  'daemonset.created-pod': '{{node}} has no Pod of the DaemonSet {{daemonset}} yet, so its controller created {{pod}}.',
  'daemonset.deleted-pod': 'The DaemonSet {{daemonset}} deleted {{pod}} from {{node}}: {{reason}}.',
  'daemonset.deleted-pod/node': 'it should no longer run on that node',
  'daemonset.deleted-pod/surplus': 'the node has another of its pods',
  'daemonset.deleted-pod/succeeded': 'it had finished',
  'disruption.budget':
    'The PodDisruptionBudget {{name}} now allows {{allowed}} disruptions: {{healthy}} of {{expected}} pods are healthy, and it requires {{desired}}.',
  'job.backoff':
    'The Job {{job}} has failed {{failures}} times, so its controller waits {{seconds}} s before creating the next pod.',
  'job.created-pod': "The Job {{job}} isn't complete, so the Job controller created {{pod}}.",
  'job.finished': 'The Job {{job}} {{result}}: {{reason}}.',
  'job.finished/Complete': 'is complete',
  'job.finished/Failed': 'failed',
  'job.finished/CompletionsReached': 'enough pods succeeded',
  'job.finished/SuccessPolicy': 'it met its successPolicy',
  'job.finished/BackoffLimitExceeded': 'it exceeded its backoffLimit',
  'job.finished/DeadlineExceeded': 'it exceeded its activeDeadlineSeconds',
  'job.finished/PodFailurePolicy': 'a pod matched its podFailurePolicy',
  'job.finished/MaxFailedIndexesExceeded': 'it exceeded its maxFailedIndexes',
  'job.finished/FailedIndexes': 'some indexes failed',
  'resourcequota.counted': 'The quota controller recalculated the usage of {{quota}}: {{used}}.',
  'statefulset.created-pod': 'The StatefulSet controller created {{pod}}, ordinal {{ordinal}} of {{statefulset}}.',
  'statefulset.deleted-pod': 'The StatefulSet {{statefulset}} deleted {{pod}}: {{reason}}.',
  'statefulset.deleted-pod/scale-down': 'the replica count or ordinal range changed',
  '*.deleted-pod/failed': 'it had stopped running',
  '*.deleted-pod/update': 'it used an old pod template',
  'ttl-after-finished.deleted': 'The Job {{job}} finished {{seconds}} s ago, so the TTL controller deleted it.',
  '*.lost-lease': "{{component}} couldn't renew its Lease in time, so it lost leadership and exited.",
  '*.took-over':
    "The {{component}} on {{machine}} is now the leader. The one on {{before}} hadn't renewed the Lease for {{seconds}} s.",
  'load-balancer.down':
    'The API server on {{server}} failed three health checks, so the load balancer closed its connections. Clients reconnect to the others.',
  'load-balancer.up': 'The API server on {{server}} is healthy again, so the load balancer sends it new connections.',
  'horizontalpodautoscaler.rescaled': 'The HPA {{name}} scaled from {{from}} to {{to}} replicas because {{reason}}.',
  'horizontalpodautoscaler.rescaled/cpu': 'CPU usage was above the target',
  'horizontalpodautoscaler.rescaled/memory': 'memory usage was above the target',
  'horizontalpodautoscaler.rescaled/below': 'usage was below the target',
  'horizontalpodautoscaler.rescaled/Spec': 'the count was outside its minimum and maximum',
  'horizontalpodautoscaler.rescaled/earlier': 'a recent measurement called for more',
  'kubelet.evicted': '{{machine}} is low on {{resource}}, so its kubelet is evicting {{name}}.',
  'kubelet.system-oom':
    '{{machine}} ran out of memory, so the kernel killed {{process}}, which had the highest OOM score.',
  'kubelet.memory-pressure': 'The kubelet on {{machine}} reports MemoryPressure, so the scheduler avoids this node.',
  'kubelet.memory-relieved': 'The kubelet on {{machine}} no longer reports MemoryPressure.',
  'kubelet.disk-pressure':
    'The disk of {{machine}} is nearly full. Its kubelet reports DiskPressure, rejects new pods, removes unused images and may evict pods.',
  'kubelet.disk-relieved':
    '{{machine}} has had enough disk space for five minutes, so its kubelet accepts new pods again.',
  'kubelet.disk-stays-full':
    'The disk of {{machine}} is still {{percent}}% full after the kubelet removed unused images.',
  'kubelet.removed-image': 'The kubelet on {{machine}} removed the unused image {{image}}, freeing {{size}}.',
  'kubelet.orphan':
    '{{name}} was deleted from the API but is still running, so the kubelet on {{machine}} is stopping it.',
  'kubelet.rebooted': '{{name}} rebooted, so its kubelet is restarting the containers.',
  'persistentvolume.bound': 'The PersistentVolumeClaim {{claim}} is bound to the volume {{volume}}.',
  'attachdetach.attach': 'The attach/detach controller is attaching {{volume}} to {{node}} for {{pod}}.',
  'attachdetach.detach':
    '{{node}} has unmounted {{volume}} and no pod there uses it, so the attach/detach controller is detaching it.',
  'attachdetach.force-detach':
    "{{node}} is unhealthy and hasn't unmounted {{volume}} after six minutes, so the attach/detach controller is force-detaching it.",
  'attachdetach.multi-attach':
    '{{name}} has to wait: {{volume}} can be attached to only one node, and {{holder}} still has it.',
  'attachdetach.out-of-service':
    '{{node}} has the out-of-service taint, so the attach/detach controller detaches {{volume}} immediately.',
  'kubelet.mounted-volume': 'The kubelet on {{machine}} mounted {{persistentVolume}} as {{volume}} of {{name}}.',
  'kubelet.waits-for-volume':
    '{{name}} cannot start yet: the kubelet on {{machine}} waits until {{volume}} is attached.',
  'storage.attached': 'The storage system attached the disk of {{volume}} to {{node}}.',
  'storage.deleted':
    '{{volume}} was released and its reclaim policy is Delete, so {{driver}} deleted the disk and its data.',
  'storage.detached': 'The storage system detached the disk of {{volume}} from {{node}}.',
  'storage.provisioned': '{{driver}} provisioned the volume {{volume}} for the PersistentVolumeClaim {{claim}}.',
  'storage.provisioning-failed':
    "{{driver}} couldn't provision a volume for the PersistentVolumeClaim {{claim}}: {{error}}",
  'protection.in-use': '{{name}} is still in use, so the finalizer {{finalizer}} blocks its deletion.',
  'flannel.no-range':
    '{{name}} exited because its node has no pod CIDR. To assign one, run kubeadm init with --pod-network-cidr=10.244.0.0/16.',
  'flannel.other-range':
    "{{name}} exited because its node's pod CIDR is {{range}}, but flannel is configured for {{network}}. Fix this in the ConfigMap kube-flannel-cfg.",
  'kubeadm.preflight': 'kubeadm runs preflight checks on {{machine}} and pulls the images it needs.',
  'kubeadm.certs':
    'kubeadm creates a certificate authority (CA) and the certificates that control plane components use to authenticate each other.',
  'kubeadm.control-plane':
    'kubeadm wrote a manifest for each control plane component on {{machine}}. The kubelet will run them as static pods.',
  'kubeadm.kubelet-start': 'kubeadm configures and starts the kubelet on {{machine}}.',
  'kubeadm.wait-control-plane':
    'The kubelet on {{machine}} starts the control plane components while kubeadm waits for the API server.',
  'kubeadm.upload-config': "The API server is up. kubeadm stores the cluster's configuration in a ConfigMap.",
  'kubeadm.mark-control-plane':
    'kubeadm labels {{machine}} as a control plane node and taints it to keep other pods off.',
  'kubeadm.bootstrap-token': 'kubeadm creates a bootstrap token that machines can use to join for 24 hours.',
  'kubeadm.addon': 'kubeadm installs two add-ons: CoreDNS for cluster DNS, and kube-proxy on every node.',
  'kubeadm.upload-certs':
    'kubeadm stores the encrypted control plane certificates in a Secret for two hours. Other control plane nodes need the certificate key to join.',
  'kubeadm.control-plane-prepare/download-certs':
    'kubeadm downloads the shared control plane certificates to {{machine}}.',
  'kubeadm.control-plane-prepare/certs': "kubeadm creates certificates for {{machine}}, signed by the cluster's CA.",
  'kubeadm.check-etcd': 'kubeadm checks that etcd is healthy before adding a member.',
  'kubeadm.etcd': "kubeadm adds {{machine}} to etcd as a learner, which can't vote until it has caught up.",
  'kubeadm.occupied': '{{machine}} already belongs to a cluster. Run “kubeadm reset” on it, then try again.',
  'kubeadm.upgrade-manifest':
    'kubeadm replaces the manifest of {{component}} on {{machine}}. The kubelet will start a new static pod from it.',
  'kubeadm.upgrade-kubelet-config':
    "kubeadm updates the kubelet's configuration on {{machine}}. The kubelet itself is upgraded separately.",
  'kubeadm.upgrade-addon': 'Every API server runs {{version}}, so kubeadm upgrades CoreDNS and kube-proxy.',
  'kubeadm.reset': 'kubeadm removes everything it set up on {{machine}}.',
  'kubelet.unconfigured':
    'The kubelet on {{machine}} exited because it has no configuration. It restarts every 10 s until kubeadm configures it.',
  'token-cleaner.deleted': 'The bootstrap token {{token}} has expired, so machines can no longer join with it.',
};
