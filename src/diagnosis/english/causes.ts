/** `who` is one pod, or several of one workload. The cause of a failed request has no title. */
export const causes = {
  who: '{{count}} pods of {{app}}',
  who_single: '{{pod}}',
  who_any: 'A pod of {{app}}',
  effect: 'The root cause is in the {{other}}§2.',
  ended: 'The container `{{container}}` last exited with code {{code}} (`{{ended}}`).',
  ended_StartError: "The command of the container `{{container}}` couldn't be started.",
  pending_one: '{{who}} is Pending because no node can run it.',
  pending_other: '{{who}} are Pending because no node can run them.',
  nodes_one: '{{count}} node',
  nodes_other: '{{count}} nodes',
  obstacle: {
    cpu: "There isn't enough CPU on {{nodes}}.",
    memory: "There isn't enough memory on {{nodes}}.",
    resources: "There isn't enough capacity on {{nodes}}.",
    resources_extended: "There isn't enough free `{{extended}}` on {{nodes}}.",
    cordon: 'Scheduling is disabled on {{nodes}}.',
    taint: "A taint that the pod doesn't tolerate rules out {{nodes}}.",
    unhealthy: 'A condition such as NotReady or resource pressure rules out {{nodes}}.',
    outOfService: 'The `out-of-service` taint rules out {{nodes}} until you remove it.',
    disk: "The pod's volume isn't available on {{nodes}}.",
    labels: "The pod's node selector or affinity doesn't match {{nodes}}.",
    affinity: 'Pod affinity rules out {{nodes}}.',
    antiAffinity: 'Pod anti-affinity rules out {{nodes}}.',
    spread: 'A topology spread constraint rules out {{nodes}}.',
    port: "The pod's host port is in use on {{nodes}}.",
  },
  cause: {
    finalizer: {
      title: "{{who}} can't finish terminating.",
      text: 'A finalizer keeps the pod in the API until a controller, or you, removes it from `metadata.finalizers`.',
    },
    evicted: {
      title_one: '{{who}} was evicted from {{node}}.',
      title_other: '{{count}} pods were evicted from {{node}}.',
      title_limit_one: '{{who}} was evicted.',
      title_limit_other: '{{who}} were evicted.',
      text: "The node was low on disk space or memory. An evicted pod doesn't restart, and stays listed until it's deleted.",
      text_limit: "The pod used more disk space than its own limit allows. An evicted pod doesn't restart.",
    },
    claim: {
      title: "{{who}} can't start without a volume.",
      text: "The PersistentVolumeClaim `{{claim}}` doesn't exist or isn't bound. It needs a matching volume, or a StorageClass that can create one.",
    },
    resources: {
      text: 'The scheduler counts resource requests, not actual use. Lower the requests or add a node.',
      text_growing: 'Waiting pods can start once the new node is Ready.',
      text_extended: "Pods can't share it, even while they're idle. Run fewer of them, or add a node that has it.",
    },
    cordon: { text: 'Run `kubectl uncordon` on a node to allow new pods there.' },
    noNodes: {
      text: 'The cluster has no worker nodes. Add one, or restart the kubelet of a deleted node so that it registers again.',
    },
    unhealthyNodes: { text: 'If a node is still starting, wait for it. Otherwise, repair it or add another.' },
    taint: { text: 'Add a toleration to the pod, or remove the cause of the taint.' },
    nodeSelector: { text: "Label a node, or change the pod's selector." },
    affinity: { text: 'Relax the rule or add a node.' },
    unschedulable: { text: 'The scheduler tries again when the cluster changes.' },
    gated: {
      title: "{{who}} can't be scheduled yet.",
      text: 'The scheduler ignores a pod until its `schedulingGates` are removed.',
    },
    noScheduler: {
      title: "{{who}} can't be scheduled.",
      text: "The pod's `schedulerName` is `{{scheduler}}`, and no scheduler with that name has picked it up.",
    },
    image: {
      title: "{{who}} can't pull an image.",
      text: "The kubelet on {{node}} can't get `{{image}}`. Check the image's name and tag.",
      text_brief: "The kubelet on {{node}} can't get `{{image}}`.",
    },
    configMap: {
      title: "{{who}} can't start without a ConfigMap.",
      title_key: "{{who}} can't start without a key in a ConfigMap.",
      text: 'The pod refers to a ConfigMap or a key that is missing. The kubelet keeps trying, so it starts once you add it.',
    },
    secret: {
      title: "{{who}} can't start without a Secret.",
      title_key: "{{who}} can't start without a key in a Secret.",
      text: 'The pod refers to a Secret or a key that is missing. The kubelet keeps trying, so it starts once you add it.',
    },
    volume: {
      title: "{{who}} can't mount a volume.",
      text: "Containers don't start until all of the pod's volumes are attached to {{node}} and mounted.",
    },
    podNetwork: {
      title: "{{who}} can't get an IP address.",
      text: "The network plugin on {{node}} fails to set up the pod, so its containers don't start.",
    },
    hung: {
      title: '{{who}} stopped responding.',
      text: 'The container has no probes, so Kubernetes still counts it as Ready. A liveness probe would restart it.',
      text_readiness:
        "The container's readiness probe takes it out of Services, but only a liveness probe would restart it.",
      text_liveness: 'The kubelet restarts the container once its liveness probe has failed often enough.',
    },
    unknownImage: {
      title: "Kubeglass can't run this image.",
      text: 'It only guesses what `{{image}}` does, so the pod may work in a real cluster.',
    },
    cannotStart: {
      title: "{{who}} can't start a container.",
      text: 'The container `{{container}}` fails before its program runs. Check its command and security context.',
    },
    oomKilled: {
      title: '{{who}} ran out of memory.',
      text: 'The container `{{container}}` was killed (`OOMKilled`). Its memory limit is {{limit}}. Raise the limit, or make it use less.',
      text_node:
        'The container `{{container}}` has no memory limit. The kernel killed it (`OOMKilled`) when {{node}} ran out.',
    },
    tinyLimit: {
      title: "{{who}} can't start with so little memory.",
      text: 'The memory limit is too small to start any process. Check its unit: `512Mi` is 512 MiB, but `512m` is half a byte.',
    },
    throttled: {
      title_one: '{{who}} is throttled by its CPU limit.',
      title_other: '{{who}} are throttled by their CPU limits.',
      text: 'The container `{{container}}` is overloaded: it gets only {{millicores}}m (1000m is one CPU), so its {{probe}} probe times out. Raise the limit, add replicas or reduce the load.',
      text_starting:
        "With only {{millicores}}m (1000m is one CPU), the container `{{container}}` hadn't opened a port when its {{probe}} probe ran. Raise the limit, or allow more time with a startup probe.",
    },
    contended: {
      title: "{{who}} can't get enough CPU on a busy node.",
      text: 'The CPUs of {{node}} are fully used, and are shared by requests. The container `{{container}}` got {{millicores}}m (1000m is one CPU), too little to pass its {{probe}} probe. Raise its CPU request.',
    },
    overloaded: {
      title_one: '{{who}} is overloaded.',
      title_other: '{{who}} are overloaded.',
      text: 'The container `{{container}}` uses nearly all the CPU of {{node}} and still falls behind, so its {{probe}} probe fails. Add replicas on other nodes, or reduce the load.',
    },
    dependency: {
      title: "{{who}} can't reach the Service {{service}}.",
      text: 'The container `{{container}}` tries to connect to it, but `{{service}}` has no working pod.',
    },
    postStart: {
      title_one: '{{who}} is waiting for a postStart hook.',
      title_other: '{{who}} are waiting for a postStart hook.',
      text: 'The hook of the container `{{container}}` is still running, and has no time limit. The pod stays in `{{status}}` until it ends.',
    },
    hookFailed: {
      title: '{{who}} failed a postStart hook.',
      text: 'The kubelet kills the container `{{container}}` whenever its hook fails.',
    },
    unfinished: {
      title_one: "{{who}} hasn't completed yet.",
      title_other: "{{who}} haven't completed yet.",
      text: 'The container `{{container}}` has succeeded, but a pod completes only when all of its containers have ended.',
    },
    restarted: {
      title: '{{who}} restarted earlier.',
      text: 'The container `{{container}}` exited with code {{code}}, and is Ready for now. Restarts so far: {{restarts}}.',
    },
    liveness: {
      title: '{{who}} failed a {{probe}} probe.',
      text: "The kubelet restarts the container `{{container}}` whenever that happens. If the app is healthy, check the probe's port, path and timing.",
    },
    failed: {
      title: '{{who}} failed.',
      text: "The status is `{{status}}`. A failed pod doesn't restart, and stays listed until it's deleted.",
    },
    completes: {
      title: '{{who}} finished and had to be restarted.',
      text: 'The container `{{container}}` exits with code 0, but `restartPolicy: Always` expects it to keep running. Give it a long-running command, such as `sleep infinity`, or use a Job.',
    },
    crashLoop: {
      title_one: '{{who}} keeps crashing.',
      title_other: '{{who}} keep crashing.',
      text: 'The container `{{container}}` exited with code {{code}}. The kubelet waits longer before each restart (`CrashLoopBackOff`).',
    },
    crashed: {
      title: '{{who}} crashed.',
      text: 'The container `{{container}}` exited with code {{code}}, and the kubelet restarted it in the same pod.',
      text_now: 'The container `{{container}}` exited with code {{code}}.',
    },
    readiness: {
      title_one: '{{who}} is failing its readiness probe.',
      title_other: '{{who}} are failing their readiness probes.',
      text: "The container runs, but Services don't use a pod that isn't Ready. Check the probe's port and path.",
    },
    notReady: {
      title_one: "{{who}} isn't Ready yet.",
      title_other: "{{who}} aren't Ready yet.",
      text: "The status is `{{status}}`. The pod's events show how far it got.",
      text_final: "The status is `{{status}}`. Kubeglass stopped waiting, and didn't find the cause.",
    },
    jobFailed: {
      title: 'The Job {{name}} failed.',
      text: "It won't try again.",
      text_BackoffLimitExceeded: "It reached its `backoffLimit` of {{backoffLimit}}, so it won't try again.",
      text_DeadlineExceeded: 'It ran for longer than its `activeDeadlineSeconds` of {{activeDeadlineSeconds}}.',
    },
    quota: {
      title: 'A quota keeps {{app}} from creating pods.',
      text: "The API server refuses pods that don't satisfy the namespace's ResourceQuota, so they aren't even listed as Pending.",
    },
    webhook: {
      title: 'A webhook blocks the new pods of {{app}}.',
      text: "The API server couldn't reach an admission webhook whose failurePolicy is Fail. The controller retries, less and less often.",
    },
    serverExpired: {
      title: "The API server's certificate has expired.",
      text: 'No client can make a new connection. On the control plane, `kubeadm certs check-expiration` lists the dates, and `kubeadm certs renew all` renews all but the CAs.',
    },
    clientExpired: {
      title: 'A client is using an expired certificate.',
      text: 'The API server answers it with Unauthorized. After `kubeadm certs renew all`, restart the control plane’s pods, and copy the new `admin.conf` for kubectl.',
    },
    admission: {
      title: "{{app}} can't create its pods.",
      text: "The API server refuses them, so they aren't even listed as Pending. The controller keeps trying.",
    },
    powerOff: {
      title: '{{node}} has no power.',
      text: 'Nothing runs on it.',
      title_zone: 'There is a zone outage in {{zone}}.',
      title_all: 'All worker nodes are powered off.',
      text_zone: 'Its {{count}} worker nodes have no power.',
      text_all: 'No pod can run on them until you power one on.',
    },
    kubelet: {
      title: "The kubelet on {{node}} isn't running.",
      text: 'Its containers keep running, but the node sends no heartbeats.',
      title_zone: "No worker's kubelet is running in {{zone}}.",
      title_all: "No worker node's kubelet is running.",
      text_zone: 'Containers keep running, but its {{count}} worker nodes send no heartbeats.',
      text_all: 'Containers keep running, but the nodes send no heartbeats.',
    },
    partition: {
      title: '{{node}} is cut off from the API server.',
      text: "Its containers keep running, but its heartbeats don't arrive.",
      title_zone: 'All of {{zone}} is cut off from the API server.',
      title_all: 'All worker nodes are cut off from the API server.',
      text_zone: 'Containers keep running, but no heartbeats arrive from its {{count}} worker nodes.',
      text_all: 'Containers keep running, but no heartbeats arrive from the nodes.',
    },
    returning: {
      title: "{{node}} hasn't reported yet.",
      text: 'After a node boots or reconnects, its kubelet needs a moment to report to the API server.',
      title_zone: "The nodes in {{zone}} haven't reported yet.",
      title_all: "The worker nodes haven't reported yet.",
    },
    runtime: {
      title: "{{runtime}} on {{node}} isn't responding.",
      text: "Running containers keep running, but the kubelet can't start, stop or check any.",
    },
    diskPressure: {
      title: '{{node}} is low on disk space.',
      text: 'Its kubelet reports `DiskPressure`, rejects new pods and evicts pods to free space.',
      title_lingering: '{{node}} reports disk pressure.',
      text_lingering: 'Its kubelet rejects new pods until there has been enough disk space for five minutes.',
    },
    memoryPressure: {
      title: '{{node}} is low on memory.',
      text: 'Its kubelet reports `MemoryPressure` and evicts pods, starting with those that use more than they request.',
      title_lingering: '{{node}} reports memory pressure.',
      text_lingering: 'The scheduler avoids the node until there has been enough memory for five minutes.',
    },
    nodeNotReady: { title: '{{node}} is NotReady.', text: 'Its kubelet reports a problem, so it gets no new pods.' },
    proxyDown: {
      title: "kube-proxy on {{node}} isn't running.",
      text: "The node's Service rules aren't updated anymore. Requests through it can fail once a Service's endpoints change.",
      title_cut: "kube-proxy on {{node}} can't reach the API server.",
    },
    policy: {
      text: "The NetworkPolicy `{{policies}}` selects {{pod}} and doesn't allow this traffic, so the packets are dropped.",
      text_egress:
        "The NetworkPolicy `{{policies}}` doesn't allow {{pod}} to connect there, so the packets are dropped.",
      text_dns: "The NetworkPolicy `{{policies}}` blocks DNS on port 53, so `{{host}}` can't be resolved.",
    },
    unknownName: {
      text: "DNS has no address for `{{host}}`. Check the Service's name. From another namespace, use `NAME.NAMESPACE`.",
      text_deleted: 'DNS has no address for `{{host}}`, because that Service was deleted. Create it again.',
    },
    dnsDown: {
      text: "The DNS server doesn't answer, so `{{host}}` can't be resolved. Check the CoreDNS pods.",
      text_missing:
        "This cluster has no DNS server, so `{{host}}` can't be resolved. To install CoreDNS, run `kubectl apply -f examples/dns.yaml`.",
    },
    noRoute: {
      text: 'No Ingress or Gateway rule matches `{{host}}`, so the controller itself responds with {{status}}.',
    },
    noService: { text: "The requests are meant for the Service `{{name}}`, which doesn't exist." },
    staleRules: {
      text: "The Service rules on {{node}} are out of date, because its kube-proxy isn't running or can't reach the API server. They don't match the endpoints of `{{name}}`.",
    },
    scaledToZero: { text: 'The Service `{{name}}` has no endpoints, because its workload is scaled to 0 replicas.' },
    selector: {
      text: 'The Service `{{name}}` has no endpoints, because no pod has the labels `{{selector}}` that it selects.',
      text_lost:
        'The Service `{{name}}` has no ready endpoints, because every pod with the labels `{{selector}}` is terminating or has ended.',
      text_none: 'The Service `{{name}}` has no endpoints, because it has no selector.',
    },
    deadEndpoint: {
      text: "The Service `{{name}}` sent requests to {{pod}}, which can't answer.",
      text_direct: "Requests went straight to the address of {{pod}}, which can't answer.",
    },
    rebooted: {
      text_direct: "Requests went straight to the address of {{pod}}, which hasn't run since {{targetNode}} restarted.",
      text: "The Service `{{name}}` sent requests to {{pod}}, which hasn't run since {{targetNode}} restarted.",
    },
    noEndpoints: { text: 'The Service `{{name}}` has no ready endpoints.' },
    deadEntry: { text: "The traffic goes to a node that can't answer." },
    servicePort: { text: 'The requests go to port {{port}}, but the Service `{{name}}` has no such port.' },
    localPolicy: { text: 'The traffic policy of `{{name}}` is `Local`, and {{node}} has no Ready pod for it.' },
    cutOff: { text: "A network link is cut, so requests can't get from {{node}} to {{pod}}." },
    noAnswer: { text: 'They time out.' },
    targetPort: {
      text: 'The Service `{{name}}` sends requests to port {{targetPort}}, but its pods listen on {{listening}}. Change its `targetPort`.',
      text_none: "The Service `{{name}}` sends requests to port {{targetPort}}, but its pods don't listen on any port.",
    },
    podStopped: {
      text: "Requests went to a pod that has stopped or is stopping. It takes a moment until every node's rules leave it out.",
      text_outage:
        "Requests go to a pod that has stopped. It stays an endpoint until the control plane works again, because the EndpointSlice controller can't take it out.",
    },
    notListening: {
      text: "Requests reach {{pod}} while its container isn't listening.",
      text_starting:
        'Requests reach {{pod}} while its server is still starting. A readiness probe would keep them away.',
      text_limited:
        'Requests reach {{pod}} while its server is still starting, under a CPU limit of {{cpuLimit}}. A small limit slows a start, and a readiness probe would keep requests away.',
    },
    recovering: {
      text: 'These requests were sent before the latest change took effect. A request can take 10 seconds to time out.',
    },
    httpError: { text: 'Requests reach {{pod}}, and the app itself responds with HTTP {{status}}.' },
    overload: {
      text: "Requests reach the pods of `{{name}}`, which don't answer in time. Most likely they're overloaded: add replicas or CPU, or reduce the traffic.",
      text_limited:
        "Requests reach the pods of `{{name}}`, which don't answer in time. Most likely they're overloaded, and throttled at their CPU limit of {{cpuLimit}}: raise it, add replicas or reduce the traffic.",
    },
    unknown: { text: "The cause isn't clear from the cluster's state. The Network view shows where a request stops." },
  },
} as const;
