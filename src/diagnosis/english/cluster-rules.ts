/**
 * The mistakes that `findMistakes` finds. `object` and `other` are the kind and name of the two sides, `first` and
 * `second` are their values, and `§1` and `§2` are where their lines go. A title has no markup.
 */
export const clusterRules = {
  missingObject: {
    title: "The {{object}} needs the {{kind}} {{name}}, which doesn't exist.",
    text: 'It names `{{name}}`§1, and there is no {{kind}} with that name.',
    text_similar: 'It names `{{name}}`§1, and the closest {{kind}} is called `{{second}}`§2.',
    text_unused: 'It names `{{name}}`§1. The {{kind}} `{{second}}`§2 may be the one that was meant.',
    title_namespace: 'The {{object}} looks for its {{kind}} in the wrong namespace.',
    text_namespace:
      'It looks for `{{name}}` in the namespace `{{namespace}}`§1, and that {{kind}} is in `{{second}}`§2.',
    text_kind: 'It refers to `{{name}}` as a {{kind}}§1, but `{{name}}` is a {{second}}§2.',
    text_rejected: 'It names `{{name}}`§1, and that {{kind}} was rejected.',
  },
  missingKey: {
    title: 'The {{other}} has no key {{first}}.',
    text: 'The {{object}} asks for the key `{{first}}`§1, and the {{otherKind}} has only `{{names}}`§2.',
    text_empty: 'The {{object}} asks for the key `{{first}}`§1, and the {{otherKind}} is empty§2.',
    text_subPath:
      "The mount's `subPath` is `{{first}}`§1, and the {{otherKind}} has only `{{names}}`§2. The container gets an empty directory instead of a file.",
  },
  missingContainer: {
    title: 'The {{object}} has no container {{first}}.',
    text: 'It asks for the resources of `{{first}}`§1, and the pod has only `{{names}}`§2.',
  },
  admission: {
    title: 'The {{other}} refuses the pods of the {{object}}.',
    text_unset: "The quota counts `{{resource}}`§2, so every container must set it. This container doesn't§1.",
    text_quota: "Together, the pods§1 need more `{{resource}}` than the quota's `{{second}}`§2.",
    text_range: "The container's resources§1 don't fit the LimitRange§2.",
    text_security: "The namespace enforces the `{{second}}` Pod Security Standard§2, and the pod doesn't meet it§1.",
  },
  claim: {
    title: "The claim doesn't match the {{other}}.",
    title_size: 'The claim is larger than its volume.',
    text_size_one: 'The claim asks for `{{first}}`§1, and the only volume has `{{second}}`§2.',
    text_size_other: 'The claim asks for `{{first}}`§1, and the closest match, the {{other}}, has `{{second}}`§2.',
    text_class:
      "The claim's storage class is `{{first}}`§1, and the volume's is `{{second}}`§2. They must be equal. A claim that names no class gets the default one.",
    text_modes: 'The claim asks for `{{first}}`§1, and the volume offers only `{{second}}`§2.',
    text_labels: "The claim selects volumes with `{{first}}`§1, and the volume's labels are `{{second}}`§2.",
    text_reserved: "The volume is reserved for the claim `{{name}}`§2, so the {{object}}§1 can't use it.",
    title_taken: 'No volume is left for the claim.',
    text_taken:
      'The {{object}} needs another volume§1, because `{{second}}`§2 is bound to the claim `{{name}}`. A volume binds to only one claim.',
    title_manual: 'No volume exists for the claim.',
    text_manual: "The claim's class is `{{first}}`§1, which creates no volumes§2, and there is no PersistentVolume.",
    title_classless: 'No volume exists for the claim.',
    text_classless:
      'The claim has no storage class§1, so no volume is created for it, and there is no PersistentVolume.',
    title_refused: "The storage class can't create the claim's volume.",
    text_refused: 'The provisioner of the class `{{first}}`§1 refused the claim.',
  },
  sharedClaim: {
    title: "Several pods need a volume that can't be shared.",
    text: 'The claim is `{{first}}`§1, so only one node can mount it, and {{total}} pods use it§2.',
    text_ReadWriteOncePod: 'The claim is `{{first}}`§1, so only one pod can mount it, and {{total}} pods use it§2.',
  },
  requests: {
    title: 'The {{object}} requests more than any node has.',
    text: 'Each pod requests `{{amount}}` of {{resource}}§1, and the largest node can give `{{most}}`.',
    text_cpu: 'Each pod requests `{{amount}}` CPUs§1, and the largest node can give `{{most}}`.',
    text_unit:
      'Each pod requests `{{amount}}` whole CPUs§1, and the largest node can give `{{most}}`. Thousandths of a CPU need the suffix `m`.',
    title_full: 'The nodes have no room left for the {{object}}.',
    text_full:
      'Each pod requests `{{amount}}` of {{resource}}§1. A node can give up to `{{most}}`, but after the requests of other pods, none has enough left.',
  },
  placement: {
    title: 'No node meets the requirements of the {{object}}.',
    text_label: 'It needs a node with the label `{{name}}={{first}}`§1, and no node has a `{{name}}` label.',
    text_value: 'It needs a node whose label `{{name}}` is `{{first}}`§1, and the nodes have `{{names}}`.',
    text_taint: 'The {{other}} has the taint `{{name}}`§2, and the pod has no matching toleration§1.',
    text_antiAffinity:
      'Its anti-affinity allows one pod for each `{{first}}`§1. That makes room for {{total}} of its `{{second}}` replicas§2.',
    text_hostPort:
      'Each pod takes a port of its node§1, so there is room for {{total}} of its `{{second}}` replicas§2.',
    text_affinity: 'It must run beside a pod with `{{selector}}`§1, and no pod in its namespace has that§2.',
    text_topologyKey: 'It places its pods by the node label `{{first}}`§1, which no node has.',
    title_nodeName: "The {{object}} needs the node {{first}}, which doesn't exist.",
    text_nodeName: 'With `nodeName: {{first}}`§1, a pod can run only on that node.',
  },
  memoryLimit: {
    title: 'The memory limit of the {{object}} is too low.',
    text: 'The container `{{container}}` may use `{{first}}`§1, and `{{second}}`§2 was killed for using more (`OOMKilled`).',
    text_unit:
      'The limit `{{first}}`§1 is less than a megabyte. A plain number is bytes, and `m` is thousandths, so that `500m` would be half a byte. For mebibytes, write `Mi`.',
    text_heap: "The container may use `{{first}}`§1, and `{{second}}`§2 lets Java's heap grow beyond that.",
  },
  shell: {
    title: 'The {{object}} runs a script without a shell.',
    text: '`{{first}}`§1 is taken as the name of one program, spaces included. Only a shell (`sh -c`) splits a line into a program and its arguments.',
    text_operator: '`{{first}}`§1 is passed to the program as an argument. Only a shell (`sh -c`) understands it.',
    title_flag: 'The shell in the {{object}} lacks its -c flag.',
    text_flag: 'Without `-c`, the shell looks for a file called `{{first}}`§1.',
    title_extra: 'The shell in the {{object}} runs only part of its script.',
    text_extra:
      'After `-c`, the shell runs only the next item, `{{second}}`§2. It ignores `{{first}}`§1 and any later items.',
  },
  argument: {
    title: 'The {{object}} passes a flag and its value as one argument.',
    text: 'The program gets `{{first}}`§1 as a single word, with the space in it.',
    title_entrypoint: 'The command of the {{object}} has no program.',
    text_entrypoint:
      "`command` replaces the image's entrypoint, so `{{first}}`§1 is taken as the program. Flags for the entrypoint belong in `args`.",
  },
  variable: {
    title: "The variable {{name}} isn't expanded in the {{object}}.",
    text: 'The app gets the literal text `{{first}}`§1. Kubernetes expands only the form `$({{name}})`.',
    text_later: 'The app gets the literal text `{{first}}`§1, because `{{name}}` is defined after it§2.',
    text_undefined: 'The app gets the literal text `{{first}}`§1, because the container has no such variable.',
  },
  requiredVariable: {
    title: "The {{object}} doesn't set {{name}}.",
    text: '`{{image}}`§1 exits on its first start without the variable `{{name}}`.',
    text_similar: 'It sets `{{first}}`§1, and `{{image}}`§2 needs `{{name}}`.',
    title_unknownUser: 'The {{object}} needs an image that does not run as root.',
    text_unknownUser:
      "It has `runAsNonRoot: true`§1 and no `runAsUser`. Kubeglass doesn't know the user of `{{second}}`§2 and guesses root, so it may start in a real cluster.",
    title_root: 'The {{object}} sets MYSQL_USER to root.',
    text_root:
      '`{{image}}` refuses `MYSQL_USER=root`§1. That variable creates a second user, and root needs only `{{name}}`.',
  },
  serviceLink: {
    title: 'The {{object}} overwrites the variable {{name}}.',
    text: 'A Service called `{{first}}`§1 gives each pod `{{name}}=tcp://…`, and `{{second}}`§2 expects a port number there.',
  },
  noProgram: {
    title: 'The {{object}} runs a program that its image lacks.',
    text: "The container `{{container}}` runs `{{first}}`§1, which wasn't found in `{{second}}`§2.",
  },
  exits: {
    title: 'The container {{container}} has nothing that keeps it running.',
    text: "Its command§1 exits with code 0, and the kubelet restarts it, because the pod's `restartPolicy` is `Always`. A task that ends belongs in a Job.",
    text_image:
      'It has no command, and the default one of `{{first}}`§1 exits at once with code 0. The kubelet then restarts it.',
  },
  endlessInit: {
    title: 'The init container {{container}} never ends.',
    text: "It keeps running§1, and the pod's other containers start only after it has ended.",
  },
  hidingMount: {
    title: "A mount hides the image's files in {{first}}.",
    text_files:
      'The mount at `{{first}}`§1 replaces that whole directory with the {{other}}, which has only `{{names}}`§2.',
    text_filesNeeded:
      'The mount at `{{first}}`§1 replaces that whole directory with the {{other}}, which has only `{{names}}`§2. The program also needs `{{name}}`.',
    text_empty: 'The mount at `{{first}}`§1 replaces that whole directory with a volume that starts empty.',
    text_emptyNeeded:
      'The mount at `{{first}}`§1 replaces that whole directory with a volume that starts empty. The program needs `{{name}}`.',
  },
  directoryMount: {
    title: 'A directory is mounted where a file belongs.',
    text: 'Without `subPath`, the mount at `{{first}}`§1 is a directory, and the file `{{name}}`§2 of the {{other}} is inside it.',
  },
  dataDirectory: {
    title: "The data directory of the {{object}} isn't empty.",
    text: 'The root of a volume is mounted at `{{first}}`§1, and a new disk has `lost+found` there. `{{second}}`§2 needs an empty directory.',
    title_missed: "The data of the {{object}} isn't on its volume.",
    text_missed: 'The volume is mounted at `{{first}}`§1, and `{{second}}`§2 keeps its data in `{{name}}`.',
  },
  readOnly: {
    title: 'The {{object}} writes where it can only read.',
    text: 'The container has `{{name}}: true`§1, and its program needs to write a file.',
    text_source: 'Its program writes to `{{first}}`§1, and a mounted {{second}}§2 is always read-only.',
  },
  fileMode: {
    title: "The script of the {{object}} isn't executable.",
    text: "The container runs a mounted file§2, and the volume's `defaultMode`§1 doesn't allow that.",
  },
  user: {
    title: 'The {{object}} runs without a permission that its image needs.',
    text: 'It runs as user `{{first}}`§1, and `{{second}}`§2 does something that this user is not allowed to do.',
    text_volume:
      'The volume at `{{first}}`§1 belongs to root, and the container runs as another user§2 without an `fsGroup`.',
    text_capabilities: 'It drops the capabilities `{{first}}`§1, and `{{second}}`§2 needs some of them.',
    title_root: 'The {{object}} is not allowed to run as root.',
    text_root:
      'It has `runAsNonRoot: true`§1, and neither the pod nor `{{second}}`§2 gives a numeric user ID other than 0.',
  },
  configFile: {
    title: 'The program refuses the file {{name}}.',
    text: 'It comes from the {{object}}§1, and is mounted at `{{second}}`§2.',
  },
  probePort: {
    title: 'The {{probe}} probe uses the wrong port.',
    text: 'It checks port `{{port}}`§1, and the container `{{container}}` has only `{{ports}}`§2.',
    text_listens:
      'It checks port `{{port}}`§1, and the program in the container `{{container}}` listens only on `{{ports}}`§2.',
    text_service:
      "It checks the Service's port, `{{port}}`§1, and the container `{{container}}` has only `{{ports}}`§2. A probe goes straight to the pod.",
    text_name:
      'It checks the port named `{{first}}`§1, and the container `{{container}}` has no port with that name§2.',
  },
  probe: {
    title: "The {{probe}} probe of {{container}} can't succeed.",
    text_host: 'The kubelet sends the probe, so `{{first}}`§1 is the node and not the pod.',
    text_path: 'It requests `{{first}}`§1, and `{{second}}`§2 answers with status {{status}}.',
    text_scheme: 'It uses HTTPS§1, and `{{second}}`§2 answers with plain HTTP.',
    text_protocol: "It sends an HTTP request§1, and `{{second}}`§2 doesn't speak HTTP on that port.",
    text_command: "It runs a program§1 that wasn't found in `{{second}}`§2.",
  },
  earlyProbe: {
    title: "The {{probe}} probe doesn't wait for {{container}} to start.",
    text: 'It restarts the container after about {{seconds}} seconds§1, and nothing was listening by then.',
    text_expected:
      'It restarts the container after about {{seconds}} seconds§1, and another setting suggests that starting takes {{expected}} seconds§2.',
  },
  gateway: {
    title: "The {{other}} doesn't accept the {{object}}.",
    text_section: 'The route names the listener `{{first}}`§1, and the Gateway has only `{{names}}`§2.',
    text_namespace:
      'The route is in the namespace `{{first}}`§1, and the Gateway allows only routes from its own, `{{namespace}}`§2.',
    text_host: 'The route is for `{{first}}`§1, and the Gateway listens for `{{second}}`§2.',
    title_grant: 'The {{object}} is not allowed to use a Service in another namespace.',
    text_grant: 'Its Service is in `{{first}}`§1, and no ReferenceGrant there allows routes from `{{second}}`§2.',
  },
  splitRule: {
    title: 'The host {{first}} has no paths in the {{object}}.',
    text: "The dash before `http`§2 starts a second rule, so its paths don't belong to `{{first}}`§1.",
  },
  routePort: {
    title: 'The {{objectKind}} uses the wrong port.',
    text: 'The {{object}} sends requests to port `{{first}}`§1 of the {{other}}, which has only `{{ports}}`§2.',
    text_target:
      "The {{object}} sends requests to port `{{first}}`§1 of the {{other}}, which has only `{{ports}}`§2. `{{first}}` is the Service's `targetPort`, on the pods.",
  },
  backendProtocol: {
    title: 'The {{object}} uses the wrong protocol for its pods.',
    text: 'It sends them {{first}}§1, and their port `{{port}}`§2 is usually for {{second}}.',
  },
  rewrite: {
    title: "The {{object}} passes on a path that the app doesn't have.",
    text: 'Requests keep their prefix `{{first}}`§1 when they reach `{{second}}`§2.',
    title_group: 'The {{object}} rewrites every path to the same one.',
    text_group: "The target `{{first}}`§1 refers to a capture group that the path `{{second}}`§2 doesn't have.",
    title_regex: 'The {{object}} has a pattern that is taken literally.',
    text_regex: 'Without the `use-regex` annotation, `{{first}}`§1 matches only those exact characters.',
  },
  selector: {
    title: 'The selector of the {{object}} matches no pod.',
    text: 'It selects `{{selector}}`§1, and the pods of the {{other}} have `{{labels}}`§2.',
    text_outer:
      "It selects `{{selector}}`§1, and the pods of the {{other}} have `{{labels}}`§2. The {{otherKind}}'s own labels don't count.",
    text_unlabeled: 'It selects `{{selector}}`§1, and the {{other}} has no labels§2.',
    text_none: 'It selects `{{selector}}`§1, and no workload gives its pods those labels.',
    title_namespace: 'The {{object}} and its pods are in different namespaces.',
    text_namespace:
      'The Service is in `{{first}}`§1, and the pods with its labels are in `{{second}}`§2. A Service selects pods only in its own namespace.',
    title_missing: 'The {{object}} has no selector.',
    text_missing: 'Without `selector`§1, it sends requests to no pod. The pods of the {{other}} have `{{labels}}`§2.',
    title_other: 'The {{object}} selects the wrong pods.',
    text_other:
      'Its selector `{{selector}}`§1 matches the pods of `{{name}}`. Those of the {{other}} have `{{labels}}`§2.',
  },
  wideSelector: {
    title: 'The {{object}} also selects the wrong pods.',
    text: "Besides `{{name}}`, its selector `{{selector}}`§1 matches the pods of the {{other}}§2, which don't have port `{{port}}`.",
  },
  targetPort: {
    title: 'The {{object}} uses the wrong targetPort.',
    text_seen: 'It sends requests to port `{{port}}`§1, but its pods listen on `{{ports}}`§2.',
    text_declared: 'It sends requests to port `{{port}}`§1, but its pods declare only `{{ports}}`§2.',
    text_setting: 'It sends requests to port `{{port}}`§1, but its pods are set to listen on `{{ports}}`§2.',
    text_name: 'It sends requests to the port named `{{first}}`§1, but its pods have only `{{names}}`§2.',
    text_unnamed: 'It sends requests to the port named `{{first}}`§1, but its pods have no named port§2.',
    text_despite:
      "It sends requests to port `{{port}}`§1, but its pods listen on `{{ports}}`§2. A `containerPort` doesn't change where a program listens.",
  },
  protocol: {
    title: 'The {{object}} uses the wrong protocol.',
    text: "Its port {{port}} is `{{first}}`§1, and the container's is `{{second}}`§2.",
  },
  loopback: {
    title: 'The container {{container}} listens only on localhost.',
    text: "It binds to `{{first}}`§1, which only its own pod can reach. The {{other}}§2 sends requests to the pod's IP address.",
    text_default:
      "Unless it's given the address `0.0.0.0`, `{{first}}`§1 binds to `127.0.0.1`. The {{other}}§2 sends requests to the pod's IP address.",
  },
  serviceName: {
    title: 'The {{object}} has the wrong serviceName.',
    text: "`{{host}}`§3 doesn't resolve, because the StatefulSet's `serviceName` is `{{first}}`§1, and the Service is called `{{second}}`§2.",
  },
  host: {
    title: 'The address {{host}} matches no Service.',
    text: '`{{name}}` gets `{{host}}` from `{{source}}`§1, and no Service has that name.',
    text_similar: '`{{name}}` gets `{{host}}` from `{{source}}`§1, and the closest Service is called `{{second}}`§2.',
    text_workload:
      '`{{name}}` gets `{{host}}` from `{{source}}`§1. That is the name of a {{otherKind}}§2, and only a Service gets a DNS name.',
    text_suffix: '`{{name}}` gets `{{host}}` from `{{source}}`§1, and the full name of the Service§2 is `{{address}}`.',
    title_namespace: 'The {{other}} is in another namespace.',
    text_namespace:
      '`{{name}}` looks for `{{host}}` in the namespace `{{namespace}}`§1, and the Service is in `{{second}}`§2. Its address is `{{address}}`.',
    title_ordinal: 'The address {{host}} matches no pod.',
    text_ordinal:
      '`{{name}}` connects to `{{host}}`§1, and the {{other}} has `{{second}}` replicas§2, numbered from 0.',
  },
  localhost: {
    title: 'An address in {{name}} points to localhost.',
    text: "`{{source}}` has `{{first}}`§1, which is the pod itself, and Kubeglass found no such server there. Other pods are reached by their Service's name.",
    text_service:
      '`{{source}}` has `{{first}}`§1, which is the pod itself. The server seems to be in another pod, behind the Service `{{second}}`§2.',
  },
  addressPort: {
    title: 'The address of {{host}} has the wrong port.',
    text: '`{{name}}` connects to port `{{port}}`§1 of the {{other}}, which has only `{{ports}}`§2.',
    text_target:
      "`{{name}}` connects to port `{{port}}`§1 of the {{other}}, which has only `{{ports}}`§2. `{{port}}` is the Service's `targetPort`, on the pods.",
    text_nodePort:
      '`{{name}}` connects to port `{{port}}`§1 of the {{other}}, which has only `{{ports}}`§2. `{{port}}` is its `nodePort`, on the nodes.',
    text_headless:
      "`{{name}}` connects to port `{{port}}`§1, and the pods have `{{ports}}`. A headless Service§2 doesn't translate ports.",
  },
  browser: {
    title: "A browser can't reach {{host}}.",
    text: "`{{source}}`§1 gives `{{host}}` to the visitor's browser, but that name resolves only inside the cluster. Expose the API, or proxy it through your web server.",
    text_service:
      "`{{source}}`§1 gives `{{host}}` to the visitor's browser, but a Service's name§2 resolves only inside the cluster. Expose the API and use its outside address, or proxy it through your web server.",
  },
  policy: {
    title: 'The {{object}} blocks {{from}} from reaching {{to}}.',
    text_ingress:
      'The policy isolates `{{to}}`, and no ingress rule§1 allows the pods of `{{from}}`, which have `{{labels}}`§2.',
    text_egress:
      'The policy isolates `{{from}}`, and no egress rule§1 allows the pods of `{{to}}`, which have `{{labels}}`§2.',
    text_labels: 'It allows pods with `{{selector}}`§1, and those of the {{other}} have `{{labels}}`§2.',
    text_namespace:
      "A `podSelector` alone§1 matches only in the policy's namespace, and the {{other}} is in `{{second}}`§2.",
    text_namespaceLabels:
      'It allows namespaces with the label `{{selector}}`§1, and the namespace `{{namespace}}` has only `{{labels}}`§2.',
    text_controller:
      "Requests through the {{other}}§2 come from the controller's pod in the namespace `{{from}}`, which no ingress rule allows§1.",
    title_port: 'The {{object}} allows the wrong port.',
    text_port:
      "It allows `{{ports}}`§1, and connections reach the pods of `{{to}}` on `{{port}}`§2. A policy sees the pod's port, not the Service's.",
    title_dns: 'The {{object}} blocks DNS.',
    text_dns: "`{{from}}` has to look up `{{host}}`§2, and no egress rule§1 allows UDP port 53 to the cluster's DNS.",
    title_users: 'The {{object}} blocks the users.',
    text_users: 'Users come through the {{other}}§2, and no ingress rule§1 allows them to reach `{{to}}`.',
  },
  autoscaler: {
    title: 'The container {{container}} has no {{resource}} request.',
    text: 'The {{other}} aims for {{second}}% of the {{resource}} request§2, and this container has none§1. Every container in the pod needs one.',
    title_kind: "A {{first}} can't be scaled.",
    text_kind: 'The {{object}} targets the {{other}}§1, which has no `replicas` field§2.',
    title_version: 'The {{object}} uses the wrong apiVersion for its target.',
    text_version: 'Its target has the `apiVersion` `{{first}}`§1, and the {{other}} has `{{second}}`§2.',
  },
  account: {
    title: "The {{object}} doesn't use its ServiceAccount.",
    text: 'Its pods run as `default`§1, so they lack the permissions that the {{other}} gives to `{{second}}`§2. No pod has that `serviceAccountName`.',
    title_token: 'The {{object}} leaves the pod without its token.',
    text_token:
      'With `automountServiceAccountToken: false`§1, the pod has no credentials for the permissions of the {{other}}§2.',
    title_subject: 'The {{object}} has the wrong subject.',
    text_subject:
      'It grants its role to the `{{first}}`§1, and the {{other}} runs as the ServiceAccount `{{second}}`§2.',
  },
  role: {
    title: 'Part of a rule in the {{object}} has no effect.',
    text_name: 'It names `{{first}}`§1, and the resource is called `{{name}}`.',
    text_group: 'Its `apiGroups` are `{{names}}`§1, and `{{name}}`§2 are in `{{group}}`.',
    text_scope:
      '`{{first}}`§1 belong to no namespace, and a RoleBinding§2 applies only inside one. They need a ClusterRole and a ClusterRoleBinding.',
    text_verb: "It allows `{{first}}`§1, which isn't a verb. The verbs are `{{names}}`.",
  },
  forbidden: {
    title: 'The ServiceAccount {{name}} is not allowed to {{verb}} {{resource}}.',
    text: '`{{workload}}` runs as `{{name}}`§1, and no binding gives it a role.',
    text_role: '`{{workload}}` runs as `{{name}}`§2, and no rule of its {{object}}§1 allows that.',
    text_namespace:
      '`{{workload}}` runs as `{{name}}`§2, whose {{object}} applies only in the namespace `{{first}}`§1.',
  },
} as const;
