/** Kubernetes terms, keyed by the English term, which Korean readers see next to their own `word`. */
export const glossary = {
  title: 'Glossary',
  search: 'Search terms',
  none: 'No terms match your search.',
  /** The other words that sentences use for a term's word. */
  otherWords: { 'API server': 'kube-apiserver', CoreDNS: 'DNS', evict: 'eviction', evicted: 'eviction' } as Record<
    string,
    string
  >,
  /** A regular expression for words that only start like a term. English terms are whole words, so it needs none. */
  notTerms: '',
  terms: {
    cluster: {
      text: 'A control plane and a set of nodes that run containerized apps.',
    },
    node: {
      text: 'A physical or virtual machine that runs pods.',
    },
    'control plane': {
      text: 'The components that manage the cluster: the API server, etcd, the scheduler and the controller manager. Running pods keep running without it.',
    },
    'kube-apiserver': {
      text: 'The API server. All components and kubectl read and write objects through it, and it checks their permissions.',
    },
    etcd: {
      text: 'The key-value store that holds every object, including its desired state and its status.',
    },
    scheduler: {
      text: 'The component that assigns each new pod to a node. The kubelet on that node then starts it.',
    },
    'controller manager': {
      text: 'The component that runs the built-in controllers, such as the Deployment and ReplicaSet controllers.',
    },
    'cloud controller manager': {
      text: "The component that connects the cluster to a cloud provider's machines, routes and load balancers.",
    },
    controller: {
      text: 'A control loop that watches objects and makes their actual state match the desired state.',
    },
    kubelet: {
      text: "The agent on each node. It runs the node's pods and reports their status.",
    },
    'kube-proxy': {
      text: 'The component on each node that sets up the rules that forward Service traffic to pods.',
    },
    containerd: {
      text: 'A container runtime. It pulls images and runs containers. Docker uses it too.',
    },
    kubectl: {
      text: 'The Kubernetes command-line tool. It sends your requests to the API server.',
    },
    registry: {
      text: 'A server that stores container images. Nodes pull images from it.',
    },
    namespace: {
      text: 'A group of objects in a cluster. Objects in different namespaces can have the same name.',
    },
    zone: {
      text: 'A group of nodes that can fail together, such as one data center. Spread replicas across zones.',
    },
    heartbeat: {
      text: 'A regular update that a kubelet sends to show that its node is available. By default, a node is marked NotReady after 50 seconds without one.',
    },
    Lease: {
      text: "An object that records a node's latest heartbeat, or which replica of a component is the leader.",
    },
    watch: {
      text: 'A request that stays open so that the API server can notify the client whenever the requested objects change.',
    },
    declarative: {
      text: 'Describing the result that you want instead of the steps to get there. Applying it twice changes nothing.',
    },
    'desired state': {
      text: "The state that you declare in an object's spec. Controllers work to make the actual state match it.",
    },
    quorum: {
      text: "A majority of the etcd members. Without a quorum, etcd can't accept writes.",
    },
    object: {
      text: 'A record in the Kubernetes API, such as a pod, a Service or a ConfigMap.',
    },
    manifest: {
      text: 'A file, usually YAML, that describes objects. You submit it with "kubectl apply".',
    },
    event: {
      text: 'A report of something that happened to an object. Events are kept for an hour.',
    },
    label: {
      text: 'A key-value pair on an object, such as app=shop. Selectors find objects by their labels.',
    },
    selector: {
      text: 'A query that matches objects by label. A Service uses one to find its pods.',
    },
    cordon: {
      text: 'To mark a node as unschedulable. Its existing pods keep running.',
    },
    drain: {
      text: 'To cordon a node and evict its pods, usually before maintenance.',
    },
    pod: {
      text: "One or more containers that run together on a node. It's the smallest unit that Kubernetes deploys.",
    },
    container: {
      text: 'An isolated process that is packaged with its dependencies, the same as in Docker.',
    },
    'stand-in': {
      text: "A simulated program that runs instead of an image that Kubeglass can't run. It passes its probes and answers every request. Stand-ins exist only in Kubeglass, not in Kubernetes.",
    },
    image: {
      text: 'The read-only package that a container starts from. Each version of an app is a separate image.',
    },
    Deployment: {
      text: 'An object that declares how many replicas of a pod should run, and replaces them gradually when you update it.',
    },
    ReplicaSet: {
      text: 'An object that keeps a set number of identical pods running. A Deployment has one for each version.',
    },
    StatefulSet: {
      text: "Like a Deployment, but each pod keeps a stable name and its own storage. It's often used for databases.",
    },
    DaemonSet: {
      text: 'An object that runs one pod on each node, such as a log collector.',
    },
    Job: {
      text: 'An object that runs pods until a task is complete.',
    },
    CronJob: {
      text: 'An object that creates Jobs on a schedule.',
    },
    rollout: {
      text: "The gradual replacement of a workload's pods with a new version. You can roll it back.",
    },
    autoscaler: {
      text: 'A controller that adjusts capacity. A HorizontalPodAutoscaler (HPA) changes the number of pods, and the cluster autoscaler changes the number of nodes.',
    },
    Pending: {
      text: 'The phase of a pod whose containers haven\'t started yet, often because it has no node. "kubectl describe" shows why.',
    },
    Ready: {
      text: 'The condition of a pod that can serve requests, or of a node that can run pods. Services send traffic only to Ready pods.',
    },
    NotReady: { text: "The status of a node that doesn't respond, or reports that it's unhealthy." },
    Terminating: { text: "The status of a deleted pod until it's confirmed to have stopped." },
    CrashLoopBackOff: {
      text: 'The status of a container that keeps exiting. The kubelet waits longer before each restart.',
    },
    probe: {
      text: 'A health check that the kubelet runs on a container. If a readiness probe fails, Services stop sending traffic to the pod. If a liveness probe fails, the kubelet restarts the container.',
    },
    'resource request': {
      text: 'The CPU and memory that the scheduler reserves on a node for a container.',
    },
    'resource limit': {
      text: "The most CPU and memory that a container can use. It's throttled at its CPU limit and killed if it exceeds its memory limit.",
    },
    taint: {
      text: 'A setting on a node that keeps away pods without a matching toleration. A NoExecute taint also evicts them.',
    },
    toleration: {
      text: "A setting that allows a pod to run on a node with a matching taint, for good or for a set time. It doesn't make the pod prefer that node.",
    },
    affinity: {
      text: 'Scheduling rules that place a pod on certain nodes, or near or away from other pods.',
    },
    ServiceAccount: { text: 'The identity that a pod uses when it calls the API server.' },
    RBAC: {
      text: 'Role-based access control. A Role lists what is allowed, and a RoleBinding grants it to a user or a ServiceAccount.',
    },
    'custom resource': {
      text: 'An object of a kind that a CustomResourceDefinition (CRD) has added to the API.',
    },
    operator: {
      text: 'A controller that runs in a pod and manages an application, as its custom resources describe.',
    },
    eviction: {
      text: 'Terminating a pod to remove it from its node. If the pod has a controller, that creates a replacement.',
    },
    Service: {
      text: 'An object that gives a changing set of pods one stable name and address.',
    },
    EndpointSlice: {
      text: "An object that lists the addresses of a Service's pods and whether each is ready.",
    },
    DNS: {
      text: 'The system that resolves names to addresses. In a cluster, each Service has a DNS name.',
    },
    Ingress: {
      text: 'An object that routes external HTTP requests to Services by host name and path.',
    },
    NetworkPolicy: {
      text: 'An object that limits the traffic to and from pods. Without one, all traffic is allowed.',
    },
    ConfigMap: {
      text: 'An object that stores configuration separately from the image.',
    },
    Secret: {
      text: "Like a ConfigMap, but for passwords and keys. It isn't encrypted by default, so restrict who can read it.",
    },
    volume: {
      text: "A directory that is mounted into a pod's containers. Some types keep their data after the pod is deleted.",
    },
    PersistentVolume: {
      text: 'A piece of storage in the cluster that exists independently of any pod.',
    },
    PersistentVolumeClaim: {
      text: 'A request for storage of a certain size and class. Pods refer to the claim (PVC), not to the volume.',
    },
    StorageClass: {
      text: 'A type of storage that a PVC can request. Its volumes are provisioned on demand.',
    },
  },
  /** The controllers that act in "What happened", by the name that they have there. Only sentences link them. */
  controllers: {
    'node controller': 'Marks a node NotReady and taints it, by default 50 seconds after its last heartbeat.',
    'EndpointSlice controller':
      "Keeps each Service's list of pod addresses current, so that only Ready pods get requests.",
    'taint eviction controller':
      "Deletes the pods that don't tolerate their node's NoExecute taint. A failed node might come back, so its pods get 5 minutes by default.",
    'Deployment controller': 'Creates a ReplicaSet for each version of an app, and scales them up and down.',
    'ReplicaSet controller': "Creates or deletes an app's pods until there are as many as you asked for.",
    'StatefulSet controller': 'Runs pods that keep their names and disks. It replaces one only after it has stopped.',
    'DaemonSet controller': 'Keeps one pod of a DaemonSet, such as a log collector, on each eligible node.',
    'Job controller': "Creates a Job's pods, and replaces failed ones, until its task is complete.",
    'pod garbage collector': 'Removes leftover pods, such as those of a node that is deleted or out of service.',
    'attach/detach controller': "Attaches a pod's disk to its node, and detaches it when no pod there needs it.",
  } as Readonly<Record<string, string>>,
} as const;
