/**
 * Sentences for the reasons that components give, by their message key. Besides the reason's own values there are
 * `name` (the last part of what it is about) and `machine` (where the component runs). A key that is not here is shown
 * as it came, with its values: see `why.ts`.
 */
export const why: Readonly<Record<string, string>> = {
  'cloud.healthy': '{{node}} answers the cloud’s load balancer, so that sends requests for the Service {{name}} there.',
  'cloud.unhealthy':
    '{{node}} did not answer three times, so the cloud’s load balancer sends no more requests for the Service {{name}} there.',
  'cloud-controller-manager.load-balancer-ensured':
    'The cloud made a load balancer for the Service {{name}}: the world reaches it at {{address}}.',
  'cloud-controller-manager.load-balancer-failed':
    'The Service {{name}} did not get what it asked the cloud for: {{message}}. The cloud controller manager will ask again.',
  'cloud-controller-manager.node-initialized':
    'The cloud says what {{name}} is: a {{type}} in {{zone}}. Pods may come now.',
  'cloud-controller-manager.node-deleted':
    'The cloud has no machine {{name}} any more, so its Node was deleted at once.',
  'cloud-controller-manager.route-created':
    'The cloud’s network knows the way to {{name}} now: packets for its pods, {{cidr}}, go there.',
  'cloud-controller-manager.route-failed':
    'The cloud made no route to {{name}}, so that other machines do not reach its pods: {{message}}. It is asked again every ten seconds.',
  'cluster-autoscaler.scale-up-failed':
    'The cloud gave no machine for {{name}}: {{message}}. The cluster autoscaler asks again after {{seconds}} s.',
  'cluster-autoscaler.scaled-up':
    'No machine has room for {{name}}, so the cluster autoscaler orders more: {{to}} instead of {{from}}.',
  'cluster-autoscaler.not-scaled-up':
    'One more machine would not help {{name}}, so the cluster autoscaler orders none: {{message}}.',
  'cluster-autoscaler.backed-off':
    'The cloud refused a machine lately, so the cluster autoscaler orders none for {{name}} now. It tries again after some minutes.',
  'cluster-autoscaler.at-most':
    'The cluster has as many machines as its autoscaler may order, {{max}}: {{name}} waits until there is room.',
  'cluster-autoscaler.removing':
    'Nobody has needed {{name}} for a while: {{percent}} % of it are asked for, and its pods fit elsewhere. The cluster autoscaler gives it back.',
  'cluster-autoscaler.removal-failed': 'The cluster autoscaler keeps {{name}} after all: {{message}}.',
  'containerd.pulled': 'containerd on {{machine}} has fetched the image {{image}}: {{size}} in {{seconds}} s.',
  'deployment.created-replicaset':
    'The deployment controller made the ReplicaSet {{replicaset}} for revision {{revision}} of {{name}}, with {{replicas}} replicas.',
  'deployment.hash-collision':
    'Another template already has the hash of {{replicaset}}, so the deployment controller tries the next one.',
  'deployment.history-cleaned':
    'The deployment controller deleted the old ReplicaSet {{replicaset}}: the history keeps {{limit}}.',
  'deployment.progress': 'The rollout of {{name}}: {{reason}}.',
  'deployment.progress/NewReplicaSetCreated': 'a new version begins',
  'deployment.progress/FoundNewReplicaSet': 'this version was there before and comes back',
  'deployment.progress/ReplicaSetUpdated': 'one more pod runs the wanted version',
  'deployment.progress/NewReplicaSetAvailable': 'it is done, every pod runs the wanted version',
  'deployment.progress/ProgressDeadlineExceeded': 'it has not come any further for too long',
  'deployment.progress/DeploymentPaused': 'somebody paused it',
  'deployment.progress/DeploymentResumed': 'it goes on after its pause',
  'deployment.progress/ReplicaSetCreateError': 'its ReplicaSet could not be made',
  'deployment.scaled':
    'The deployment controller wants {{to}} pods of the ReplicaSet {{replicaset}} and no longer {{from}}: {{reason}}.',
  'deployment.scaled/surge': 'the new version grows',
  'deployment.scaled/complete': 'the new version is complete',
  'deployment.scaled/unhealthy': 'old pods that do not work anyway go first',
  'deployment.scaled/available': 'enough new pods are ready, so old ones may go',
  'deployment.scaled/recreate': 'all old pods go before new ones come',
  'deployment.scaled/proportional': 'each version gets its share of the new number',
  'deployment.scaled/scale': 'somebody asked for another number',
  'deployment.scaled/saturated': 'the new version needs no help any more',
  'dns.unanswered':
    '{{name}} asked for the address of {{host}}, but no name server answers at {{server}}. “kubectl apply -f examples/dns.yaml” brings CoreDNS.',
  'endpointslice.mirrored': 'The hand-made Endpoints of the Service {{service}} were copied into EndpointSlices.',
  'endpointslice.updated': 'The endpoints of the Service {{name}} changed.',
  'etcd.elected': '{{member}} leads etcd in term {{term}}: most members voted for it.',
  'etcd.added':
    'etcd waits for a new member on {{member}}. It counts from now on, whether it runs or not: {{quorum}} of {{voters}} must agree.',
  'etcd.learner': 'etcd has a learner on {{member}}: it is told everything, and has no vote until it has caught up.',
  'etcd.promoted':
    'The member of etcd on {{member}} has caught up and votes: {{quorum}} of {{voters}} must agree from now on.',
  'etcd.removed': 'The member on {{member}} was taken out of etcd, and ends. {{quorum}} of {{voters}} must agree now.',
  'etcd.joined': 'The new member of etcd on {{member}} is there. The leader sends it everything.',
  'garbagecollector.deleted': 'The garbage collector deleted the {{kind}} {{name}}: its owner {{owner}} is gone.',
  'container.own-mistake':
    'A program in {{name}} ended because of a mistake in Kubeglass, and not because of what you wrote: {{problem}}',
  'internet.stood-in':
    '{{name}} asked {{host}}, which is outside the cluster. The simulation has no way out: one page stands in for the whole Internet.',
  'kube-apiserver.unauthorized':
    'kube-apiserver does not believe the token that came with this {{verb}}: it was not signed by this cluster, has expired, is meant for somebody else, or its account is gone.',
  'kube-apiserver.forbidden':
    '{{user}} (in {{groups}}) may not do this, since no role that is bound to them allows it: {{message}}',
  'kube-apiserver.rejected': 'kube-apiserver refused it with {{code}} {{reason}}: {{message}}',
  'kube-proxy.synced': 'kube-proxy on {{machine}} wrote its rules anew: {{changed}} of {{services}} Services changed.',
  'kube-scheduler.bound':
    'kube-scheduler chose {{node}} for {{name}}: the best of {{feasible}} machines that could run it.',
  'kube-scheduler.bound-only': 'kube-scheduler chose {{node}} for {{name}}: no other machine could run it.',
  'kube-scheduler.failed': 'kube-scheduler found no node for {{name}}: {{message}}',
  'kube-scheduler.lost-lease': 'kube-scheduler could not renew its Lease in time, so it stopped leading and exited.',
  'kube-scheduler.took-over':
    'The kube-scheduler on {{machine}} leads now: the one on {{before}} had not renewed the Lease for {{seconds}} s.',
  'kube-scheduler.preempted':
    'kube-scheduler evicted {{name}} from {{node}} to make room for {{by}}, which has the higher priority.',
  'kubelet.back-off':
    'The container {{container}} of {{name}} keeps ending, so the kubelet on {{machine}} waits {{seconds}} s before it starts it again.',
  'kubelet.deleted': 'All of {{name}} has ended on {{machine}}, so the kubelet removed the Pod from the API.',
  'kubelet.image-pull-back-off':
    'The image {{image}} could not be pulled; the kubelet on {{machine}} waits {{seconds}} s before it tries again.',
  'kubelet.killing':
    'The kubelet on {{machine}} stops the container {{container}} of {{name}} and grants it {{gracePeriodSeconds}} s.',
  'kubelet.node-not-ready': 'The kubelet says that {{name}} is not ready.',
  'kubelet.node-ready': 'The kubelet says that {{name}} is ready.',
  'kubelet.node-registered': 'The kubelet on {{machine}} registered its node with the API server.',
  'kubelet.probe': 'The {{probe}} probe of {{container}} in {{name}}: {{result}}.',
  'kubelet.pulling': 'The kubelet on {{machine}} asks for the image {{image}} of {{name}}.',
  'kubelet.ready': '{{name}} is ready: from now on it can answer requests.',
  'network-policy.kept-out':
    'The network stopped {{other}} before port {{port}} of {{name}}: none of its NetworkPolicies ({{policies}}) lets it in.',
  'network-policy.kept-in':
    'The network stopped {{name}} on its way to port {{port}} of {{other}}: none of its NetworkPolicies ({{policies}}) lets it out there.',
  'network-policy.kept-from-names':
    '{{name}} may not ask for names: none of its NetworkPolicies ({{policies}}) lets it out to port 53 of the name server, which everybody forgets.',
  'program.not-played':
    '{{name}} runs “{{program}}”. Its source uses {{what}}, which is not played here: it listens where the source says, and answers with the first text in it.',
  'serviceaccount-token.filled':
    'The Secret {{name}} asks for a token of the ServiceAccount {{account}}: the tokens controller signed one and wrote it in.',
  'serviceaccount-token.dropped': 'The ServiceAccount of the Secret {{name}} is gone, so its token is deleted with it.',
  'certificate.approved':
    '{{requestor}} may ask for this certificate for itself: the request {{name}} is approved without a person.',
  'certificate.signed': 'The request {{name}} is approved, so its signer issued the certificate for {{subject}}.',
  'certificate.refused': 'The signer will not sign the request {{name}}: {{problem}}',
  'clusterrole-aggregation.updated': 'The ClusterRole {{name}} is made up of others: it has {{rules}} rules now.',
  'kubelet.refreshed-volume':
    'What {{name}} shows in its volume {{volume}} changed, so the kubelet on {{machine}} wrote its files anew with the next sync of the Pod.',
  'kubelet.rejected': 'The kubelet on {{machine}} refused {{name}}: {{reason}}.',
  'kubelet.static-pod':
    'The kubelet on {{machine}} found {{name}} in a file of its own directory and runs it: nobody schedules a static Pod.',
  'kubelet.static-pod-removed': 'The file of {{name}} is gone from {{machine}}, so its kubelet ends the Pod.',
  'kubelet.mirrored':
    'The kubelet on {{machine}} shows its static Pod {{name}} to the API server: what stands there is only a copy.',
  'kubelet.shutting-down':
    '{{machine}} is told to shut down: its kubelet takes no more Pods and ends those it has, critical ones last.',
  'kubelet.started-container':
    'The kubelet on {{machine}} started the container {{container}} of {{name}} from {{image}}.',
  'namespace.emptied': 'The Namespace {{namespace}} is being emptied; {{remaining}} objects are left.',
  'namespace.finalized': 'The Namespace {{namespace}} is empty, so it goes.',
  'nodeipam.allocated': '{{node}} got the pod addresses {{cidr}}.',
  'nodelifecycle.all-zones-down': 'No node of any zone is ready: the fault may be ours, so nothing is evicted.',
  'nodelifecycle.pod-not-ready':
    '{{pod}} is marked not ready because {{node}} is silent: its traffic goes elsewhere, long before it is evicted.',
  'nodelifecycle.tainted': 'The node lifecycle controller tainted {{node}} with {{taint}}:{{effect}}.',
  'nodelifecycle.unknown':
    'The node lifecycle controller has not heard from {{node}} for {{seconds}} s, so its state is Unknown.',
  'nodelifecycle.untainted': 'The node lifecycle controller took {{taint}}:{{effect}} from {{node}}.',
  'nodelifecycle.zone-state': '{{zone}}: {{state}}.',
  'nodelifecycle.zone-state/Normal': 'enough machines are well again',
  'nodelifecycle.zone-state/PartialDisruption':
    'only {{ready}} machines are well and {{notReady}} are not, so pods are evicted more slowly',
  'nodelifecycle.zone-state/FullDisruption': 'none of its machines is heard of any more',
  'podgc.deleted': 'Pod garbage collection deleted {{pod}}: {{reason}}.',
  'podgc.quarantine': '{{node}} no longer exists; its Pods are deleted if it stays away for {{seconds}} s.',
  'replicaset.created-pod': 'The ReplicaSet {{replicaset}} is a pod short, so its controller asked for one.',
  'replicaset.deleted-pod': 'The ReplicaSet {{replicaset}} has too many pods, so {{pod}} goes: {{reason}}.',
  'replicaset.deleted-pod/unassigned': 'it has no machine yet',
  'replicaset.deleted-pod/pending': 'it does not run yet',
  'replicaset.deleted-pod/not-ready': 'it is not ready',
  'replicaset.deleted-pod/deletion-cost': 'it costs least to lose',
  'replicaset.deleted-pod/doubled-up': 'its machine has others like it',
  'replicaset.deleted-pod/ready-shorter': 'it became ready last',
  'replicaset.deleted-pod/restarts': 'it had to be restarted more often',
  'replicaset.deleted-pod/younger': 'it is the youngest',
  'replicaset.deleted-pod/all': 'none is wanted any more',
  'serviceaccount.created': 'The Namespace {{namespace}} got its default ServiceAccount.',
  'tainteviction.cancelled': '{{node}} is back in time: {{pod}} stays.',
  'tainteviction.evicted':
    '{{pod}} no longer tolerates the taint of {{node}}: it is evicted, and its controller may replace it.',
  'tainteviction.scheduled': '{{pod}} tolerates the taint of {{node}} for {{seconds}} s; then it is evicted.',
  'cronjob.skipped': 'The CronJob {{name}} skips this run: the last one is still going on ({{reason}}).',
  'cronjob.started': 'It is time: the CronJob {{cronjob}} started the Job {{job}}.',
  'daemonset.created-pod': '{{node}} has no Pod of the DaemonSet {{daemonset}} yet, so its controller created {{pod}}.',
  'daemonset.deleted-pod': 'The DaemonSet {{daemonset}} deleted {{pod}} from {{node}}: {{reason}}.',
  'disruption.budget':
    'The PodDisruptionBudget {{name}} now allows {{allowed}} disruptions: {{healthy}} of {{expected}} Pods are healthy, {{desired}} must be.',
  'job.backoff': 'The Job {{job}} has failed {{failures}} times; it waits {{seconds}} s before the next Pod.',
  'job.created-pod': 'The Job {{job}} still has work to do, so its controller created {{pod}}.',
  'job.finished': 'The Job {{job}} is over: {{result}} ({{reason}}).',
  'resourcequota.counted': 'The quota {{quota}} was counted anew: {{used}}.',
  'statefulset.created-pod':
    'It is the turn of ordinal {{ordinal}} of the StatefulSet {{statefulset}}: {{pod}} was created.',
  'statefulset.deleted-pod': 'The StatefulSet {{statefulset}} deleted {{pod}}: {{reason}}.',
  'ttl-after-finished.deleted': 'The Job {{job}} has been finished for {{seconds}} s, so it is cleaned up.',
  'kube-controller-manager.lost-lease':
    'kube-controller-manager could not renew its Lease in time, so it stopped leading and exited.',
  'kube-controller-manager.took-over':
    'The kube-controller-manager on {{machine}} leads now: the one on {{before}} had not renewed the Lease for {{seconds}} s.',
  'load-balancer.down':
    'The API server on {{server}} did not answer three times, so the load balancer ends the connections to it: its clients turn to the others.',
  'load-balancer.up': 'The API server on {{server}} answers again, so the load balancer sends new clients there.',
  'horizontalpodautoscaler.rescaled':
    'The autoscaler {{name}} changed the number of replicas from {{from}} to {{to}}: {{reason}}.',
  'kubelet.evicted': '{{machine}} is short of {{resource}}, so its kubelet evicts {{name}}.',
  'kubelet.system-oom': '{{machine}} has no memory left: the kernel killed {{process}}, the process that counts least.',
  'kubelet.memory-pressure': 'The kubelet on {{machine}} reports memory pressure: new Pods stay away.',
  'kubelet.memory-relieved': 'The kubelet on {{machine}} reports that memory suffices again.',
  'kubelet.disk-pressure':
    'The disk of {{machine}} is nearly full, so its kubelet reports disk pressure: no new Pods come, and unused images and Pods go.',
  'kubelet.disk-relieved': 'The disk of {{machine}} has had room for five minutes: its kubelet takes new Pods again.',
  'kubelet.disk-stays-full':
    'The disk of {{machine}} stays full to {{percent}} %: taking unused images away was not enough.',
  'kubelet.removed-image':
    'No container on {{machine}} uses {{image}}, so its kubelet had it removed: {{size}} are free again.',
  'kubelet.orphan': 'The kubelet on {{machine}} found {{name}} running though the API no longer has it, and ends it.',
  'kubelet.rebooted': '{{name}} has been rebooted: its containers ended with it and are started again.',
  'persistentvolume.bound': 'The claim {{claim}} is bound to the volume {{volume}}.',
  'attachdetach.attach':
    'The attach/detach controller asks for {{volume}} to be attached to {{node}}, where {{pod}} uses it.',
  'attachdetach.detach':
    'No pod on {{node}} uses {{volume}} any more and the node has unmounted it, so the attach/detach controller has it detached.',
  'attachdetach.force-detach':
    '{{node}} has not been well for six minutes and never said that it unmounted {{volume}}, so the attach/detach controller takes it away by force.',
  'attachdetach.multi-attach': '{{name}} must wait: {{volume}} can be on one node only, and {{holder}} still has it.',
  'attachdetach.out-of-service':
    'Somebody vouches by a taint that {{node}} is off, so {{volume}} is taken from it at once.',
  'kubelet.mounted-volume': 'The kubelet on {{machine}} mounted {{persistentVolume}} as {{volume}} of {{name}}.',
  'kubelet.waits-for-volume':
    '{{name}} cannot start yet: the kubelet on {{machine}} waits until {{volume}} is attached.',
  'storage.attached': 'The storage attached the disk of {{volume}} to {{node}}.',
  'storage.deleted':
    'Nobody claims {{volume}} any more and its policy is Delete, so {{driver}} deleted the disk and what was on it.',
  'storage.detached': 'The storage took the disk of {{volume}} from {{node}}.',
  'storage.provisioned': '{{driver}} made the volume {{volume}} for the claim {{claim}}.',
  'storage.provisioning-failed': '{{driver}} could not make a volume for the claim {{claim}}: {{error}}',
  'protection.in-use': '{{name}} is still in use, so {{finalizer}} keeps it from going.',
  'flannel.no-range':
    '{{name}} gives up: its machine has no range of pod addresses. kubeadm init gives them out with --pod-network-cidr=10.244.0.0/16.',
  'flannel.other-range':
    '{{name}} gives up: its machine has {{range}}, but flannel was told {{network}}. Change that in the ConfigMap kube-flannel-cfg.',
  'kubeadm.preflight':
    'kubeadm looks whether {{machine}} is fit for a cluster, and fetches the images that it will need.',
  'kubeadm.certs':
    'kubeadm makes an authority and its certificates: by them the parts of the control plane will know each other.',
  'kubeadm.control-plane':
    'kubeadm wrote a file for each part of the control plane onto {{machine}}. The kubelet will run them as static pods.',
  'kubeadm.kubelet-start': 'kubeadm tells the kubelet on {{machine}} what to do, and starts it.',
  'kubeadm.wait-control-plane':
    'The kubelet on {{machine}} starts the control plane, piece by piece. kubeadm waits for the API server.',
  'kubeadm.upload-config': 'The API server answers. kubeadm writes down in the cluster itself how it was made.',
  'kubeadm.mark-control-plane': 'kubeadm marks {{machine}} as control plane: its taint keeps other pods away.',
  'kubeadm.bootstrap-token': 'kubeadm makes a token. Machines that show it may join for a day.',
  'kubeadm.addon': 'kubeadm installs what every cluster needs: CoreDNS for names, and kube-proxy on each machine.',
  'kubeadm.upload-certs':
    'kubeadm keeps the certificates of the control plane in the cluster for two hours, sealed: who has the key can join with them.',
  'kubeadm.control-plane-prepare/download-certs':
    'kubeadm fetches the certificates that all control planes have in common onto {{machine}}.',
  'kubeadm.control-plane-prepare/certs':
    'kubeadm makes certificates for {{machine}}, signed by the authority of the cluster.',
  'kubeadm.check-etcd': 'kubeadm asks whether etcd is well, before a member is added.',
  'kubeadm.etcd': 'kubeadm adds {{machine}} to etcd. Until it knows everything it has no vote.',
  'kubeadm.occupied': '{{machine}} belongs to a cluster already. “kubeadm reset” takes it out, then it can begin anew.',
  'kubeadm.reset': 'kubeadm takes everything off {{machine}} again that it had put there.',
  'kubelet.unconfigured':
    'The kubelet on {{machine}} has no configuration, so it ends. It is started again every 10 s, until kubeadm has told it what to do.',
  'token-cleaner.deleted': 'The time of the token {{token}} is over: no machine can join with it any more.',
};
