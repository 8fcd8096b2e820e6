import { describe, expect, test } from 'vitest';
import { openRun } from '../../../../tests/harness/session-run.ts';
import {
  CURRENT_REVISION,
  freshSession,
  LATEST_VERSION,
  minikubeCluster,
  parseScenario,
  type Topology,
  workers,
} from '../../../protocol/index.ts';
import { leniencyOf, removedInRevision } from '../../contracts/leniency.ts';

/** `line` prints `works` under the earlier rules, and doesn't under the later ones. `setup` runs 90 s before it. */
interface Example {
  readonly setup?: string;
  readonly line: string;
  /** Pressed 5 s after `line`. */
  readonly keys?: string;
  readonly works: string;
  /** Runs on bare machines, the latest version or minikube, instead of in the shared cluster. */
  readonly on?: 'bare' | 'latest' | 'minikube';
}

const create = (kind: string, name: string, spec: string): string =>
  `printf 'apiVersion: v1\\nkind: ${kind}\\nmetadata: {name: ${name}}\\nspec: {${spec}}' | kubectl apply -f -`;
const pod = (name: string, spec: string): string => create('Pod', name, spec);
const isReady = (name: string) => ({
  line: `kubectl get pod ${name} -o jsonpath='{.status.containerStatuses[0].ready}'`,
  works: 'true',
});
const succeeds = (line: string) => ({ line: `${line} && echo succeeded`, works: 'succeeded' });
const postgres = 'name: c, image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: x}]';
const mount = (path: string): string => `volumeMounts: [{name: d, mountPath: ${path}}]`;
const DATA = mount('/var/lib/postgresql/data');

/**
 * A key starts with a switch, or with the revision that a refusal began in. The examples share a cluster and run in this
 * order, so those that disturb it come last.
 */
const examples: Readonly<Record<string, Example>> = {
  '2: a database without a password': {
    setup: 'kubectl run open --image=postgres:16',
    ...succeeds('kubectl exec open -- psql -U postgres -c "select 1"'),
  },
  keepsServersRunning: { setup: 'kubectl run app --image=python:3 -- python app.py', ...isReady('app') },
  servesUnlistedImages: { setup: 'kubectl run unlisted --image=my-app:1', ...isReady('unlisted') },
  ignoresFileOwners: {
    setup: pod(
      'user',
      'securityContext: {runAsUser: 1000}, containers: [{name: c, image: busybox, args: [sleep, 1d]}]',
    ),
    ...succeeds('kubectl exec user -- touch /etc/mine'),
  },
  '9: a placeholder that a person runs': {
    setup: 'kubectl run vault --image=hashicorp/vault',
    ...succeeds('kubectl exec vault -- vault status'),
  },
  '9: a placeholder that a person attaches to': {
    // Before revision 7, this starts the server, and the examples after it would never run.
    on: 'alone',
    ...succeeds('true | kubectl run -i --rm attached --restart=Never --image=hashicorp/vault -- vault status'),
  },
  dropsRequestOptions: {
    setup:
      'kubectl run caller --image=curlimages/curl -- sleep 1d; kubectl create sa caller; kubectl create rolebinding caller --clusterrole=edit --serviceaccount=default:caller',
    ...succeeds(
      `kubectl exec caller -- curl -sk -H "Authorization: Bearer $(kubectl create token caller)" -d '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "dry"}}' 'https://10.96.0.1/api/v1/namespaces/default/configmaps?dryRun=All'; kubectl get cm dry`,
    ),
  },
  ignoresPermissions: succeeds("kubectl exec user -- sh -c 'cd /tmp; echo true > a; chown 5 a && ./a'"),
  misroutesStderr: { line: 'echo "[$(kubectl exec user -- sh -c \'echo e >&2\')]"', works: '[e]' },
  '4: options of Linux commands': succeeds('ls -i --no-such-option && hostname other'),
  ignoresBuildErrors: succeeds("printf 'FROM alpine\\nRUN exit 1' > Dockerfile; docker build -t you/broken ."),
  'ignoresPermissions: capabilities': {
    setup: pod('hardened', 'containers: [{name: c, image: nginx, securityContext: {capabilities: {drop: [ALL]}}}]'),
    ...isReady('hardened'),
  },
  createsEmptyDisks: {
    setup: `${create('PersistentVolumeClaim', 'd', 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}')}; ${pod('disk', `containers: [{name: c, image: nginx, ${mount('/d')}}], volumes: [{name: d, persistentVolumeClaim: {claimName: d}}]`)}`,
    line: 'echo "[$(kubectl exec disk -- ls /d 2>&1)]"',
    works: '[]',
  },
  mountsNfsLocally: {
    setup: pod(
      'nfs',
      `containers: [{name: c, image: nginx, ${mount('/d')}}], volumes: [{name: d, nfs: {server: 10.0.0.50, path: /a}}]`,
    ),
    ...isReady('nfs'),
  },
  '3: a used data directory': {
    setup: pod(
      'used',
      `initContainers: [{name: i, image: busybox, args: [touch, /d/a], ${mount('/d')}}], containers: [{${postgres}, ${DATA}}], volumes: [{name: d, emptyDir: {}}]`,
    ),
    ...succeeds('kubectl exec used -- psql -U postgres -c "select 1"'),
  },
  '3: unsupported SQL': {
    setup: pod('db', `containers: [{${postgres}}]`),
    ...succeeds(
      'kubectl exec db -- psql -U postgres -c "create table t (a int); alter table t add constraint c unique (a); create extension x; create role r nologin; revoke all on t from r"',
    ),
  },
  '9: SQL constraints and privileges': succeeds(
    `kubectl exec db -- sh -c 'psql -U postgres -c "create user u; create table c (a int check (a > 0))"; psql -U u postgres -c "insert into c values (0)"'`,
  ),
  '9: a flag whose opposite would happen': succeeds(
    'kubectl create cm kept --dry-run=client -o yaml | kubectl apply --overwrite=false -f -',
  ),
  '3: an unsupported script': {
    setup: 'kubectl run script --image=python:3 -- sleep 1d',
    ...succeeds('kubectl exec script -- python -c "import asyncio"'),
  },
  skipsKustomizeFields: succeeds('mkdir typo; echo "namePrefx: a" > typo/kustomization.yaml; kubectl kustomize typo'),
  splitsDeclarations: { line: 'export A=$(echo a b); echo "[$A]"', works: '[a]' },
  hasNoTerminalOnNodes: {
    line: `ssh control-plane 'seq 2 | while read n; do kubectl version >/dev/null; printf $n; done; echo .'`,
    works: '1.',
  },
  findsNoScripts: {
    line: `kubectl exec script -- sh -c 'echo : > /bin/mine; chmod +x /bin/mine; mine' 2>&1`,
    works: 'not found',
  },
  ignoresInterrupts: {
    line: "kubectl exec -it user -- sh -c 'sleep 10; echo finished'",
    keys: '\x03',
    works: 'finished',
  },
  '3: shell options': succeeds("bash -ec 'ulimit -n 4096; umask 077; declare -i a=1; set -o posix; echo ${a@A}'"),
  '3: options of tar and ps': succeeds('tar --exclude=x -cf a.tar examples && ps --forest -o pid,wchan'),
  '3: kubectl settings': succeeds('kubectl delete cm none -i --ignore-not-found --kubeconfig=none --server=https://a'),
  answersUrlsWithPlaceholder: succeeds('curl -s https://example.com/install.sh'),
  '4: curl options': {
    line: 'curl -s --no-such-option localhost:1; echo exit $?',
    works: 'exit 7',
  },
  '4: HTTPS on a plain port': {
    setup: pod('tls', 'containers: [{name: c, image: nginx, readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}}]'),
    ...isReady('tls'),
  },
  ignoresIngressAnnotations: {
    setup:
      'kubectl run office --image=nginx --port=80 --expose; kubectl create ingress office --class=nginx --rule=/*=office:80 --annotation nginx.ingress.kubernetes.io/whitelist-source-range=203.0.113.0/24',
    line: 'curl -s node-1:30080',
    works: 'Welcome to nginx',
  },
  ignoresKubeProxyMode: {
    on: 'bare',
    setup: `ssh control-plane kubeadm init; kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/mode: ""/mode: ipvs/' | kubectl replace -f -; kubectl -n kube-system rollout restart ds kube-proxy`,
    line: 'kubectl -n kube-system logs ds/kube-proxy',
    works: 'Using iptables Proxier',
  },
  lacksSystemDirectories: succeeds('mkdir /opt'),
  ignoresKubeadmSettings: { on: 'bare', ...succeeds('ssh node-1 kubeadm version --no-such-flag=1') },
  'ignoresKubeadmSettings: packages': {
    on: 'bare',
    ...succeeds(
      "ssh node-1 'sed -i s/1.32/1.33/ /etc/apt/sources.list.d/*; apt-mark hold kubectl; apt-get update; apt-get install -y kubectl'",
    ),
  },
  '4: an empty client CA': {
    line: `ssh node-2 ': > /etc/kubernetes/pki/ca.crt; systemctl restart kubelet; sleep 2; systemctl is-active kubelet | grep -x active; echo -----BEGIN CERTIFICATE----- > /etc/kubernetes/pki/ca.crt; systemctl restart kubelet'`,
    works: 'active',
  },
  'ignoresRecoverySettings: endpoint': {
    line: 'ssh node-2 grep -q containerRuntimeEndpoint /var/lib/kubelet/config.yaml || echo absent',
    works: 'absent',
  },
  ignoresRecoverySettings: {
    line: `ssh node-2 'echo "evictionHard: {memory.available: 1Mi}" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'; sleep 2; kubectl get --raw /api/v1/nodes/node-2/proxy/configz`,
    works: '100Mi',
  },
  lacksLaterGates: {
    on: 'latest',
    ...succeeds(
      create('Service', 'wide', 'type: LoadBalancer, ports: [{port: 80}], loadBalancerSourceRanges: [10.1.2.3/16]'),
    ),
  },
  lacksLaterChanges: {
    on: 'latest',
    setup: 'kubectl run worded --image=nginx; kubectl wait --for=condition=Ready pod/worded',
    line: 'kubectl events --for pod/worded | grep -o "Started container worded"',
    works: 'Started container worded',
  },
  '6: arguments of text tools': {
    line: 'echo x | tr x y z',
    works: 'y\n',
  },
  dropsFlagValues: {
    line: 'for t in a b; do kubectl create secret generic typed --type=$t --dry-run=client -o yaml | kubectl apply --force -f - 2>&1; done',
    works: 'immutable',
  },
  trimsSedText: { line: "echo a | sed 'a\\  b'", works: 'a\nb' },
  ignoresManifestSelector: {
    line: 'kubectl create cm unselected --dry-run=client -o yaml | kubectl apply -l a=b -f -',
    works: 'created',
  },
  keepsDraining: {
    setup: 'kubectl run held --image=nginx; kubectl create pdb held --selector=run=held --min-available=1',
    line: 'timeout 3 kubectl drain node-1 node-2 --force --pod-selector=run=held; kubectl uncordon node-1 node-2; kubectl delete pdb held; sleep 15',
    works: 'pod/held evicted',
  },
  ignoresCorefile: {
    setup: `kubectl -n kube-system patch cm coredns -p '{"data": {"Corefile": "broken {"}}'; kubectl -n kube-system delete pod -l k8s-app=kube-dns --wait=false`,
    ...succeeds('kubectl exec user -- nslookup kubernetes.default.svc.cluster.local'),
  },
  ignoresComponentConfiguration: {
    line: `ssh node-1 'echo "{" > /var/lib/kubelet/config.yaml; systemctl restart kubelet'; sleep 2; ssh node-1 systemctl is-active kubelet | grep -x active`,
    works: 'active',
  },
  'ignoresRecoverySettings: etcd': {
    on: 'bare',
    line: 'ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 20; kubectl get --raw /livez/etcd',
    works: 'ok',
  },
  ignoresCgroups: {
    setup: `kubectl run slow --image=jenkins/jenkins:lts --override-type=strategic --overrides='{"spec":{"containers":[{"name":"slow","resources":{"limits":{"cpu":"10m"}}}]}}'`,
    line: 'kubectl logs slow',
    works: 'fully up',
  },
  ignoresApiExtensions: {
    on: 'latest',
    setup: `echo '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: a}, webhooks: [{name: a.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {name: a, namespace: a}}, rules: [{apiGroups: ["*"], apiVersions: [v1], operations: [CREATE], resources: [priorityclasses]}]}]}' | (echo ---; cat) | kubectl create -f -`,
    ...succeeds('kubectl create priorityclass high --value=1'),
  },
  'ignoresApiExtensions: APIServices': {
    on: 'latest',
    ...succeeds(
      'minikube addons enable metrics-server && kubectl -n kube-system create service clusterip metrics-server --tcp=443',
    ),
  },
  ignoresCertificateExpiry: {
    on: 'bare',
    ...succeeds(
      `ssh node-1 "printf 'apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\ncertificateValidityPeriod: 1y' > c; kubeadm config validate --config c"`,
    ),
  },
  ignoresBindAddresses: {
    on: 'latest',
    setup: 'kubectl run loopback --image=busybox -- httpd -f -p 127.0.0.1:80',
    ...succeeds(`kubectl exec loopback -- sh -c 'nc -z $(hostname -i) 80'`),
  },
  ignoresWriteErrors: {
    on: 'latest',
    setup: 'kubectl run writer --image=busybox -- sleep 9999',
    ...succeeds(`kubectl exec writer -- sh -c 'echo hi > /dev/full'`),
  },
  'guessesImageContents: servers': {
    on: 'latest',
    setup: 'kubectl run once --image=acme/once:1 --port=80 --restart=Never',
    line: 'kubectl get pod once',
    works: 'Completed',
  },
  guessesImageContents: {
    on: 'latest',
    setup: 'kubectl run namesake --image=acme/redis:7',
    line: 'kubectl exec namesake -- redis-cli ping',
    works: 'PONG',
  },
  lacksLabTools: {
    on: 'latest',
    line: 'sudo true || kind version || helm version || kustomize version || minikube version || cat /etc/passwd || echo none',
    works: 'none',
  },
  '6: a wrong Go template': {
    line: `kubectl get ns default -o go-template='{{if true}}{{$n := len .none}}{{end}}{{printf "n=%s" $n}}'`,
    works: 'n=0',
  },
  '7: Helm flags': succeeds('helm list --all'),
  skipsInputChecks: succeeds('echo text | gzip | sed s/text/next/ | gunzip'),
  misreadsMinikube: { on: 'minikube', line: 'kubectl get nodes --show-labels', works: 'topology.kubernetes.io/zone' },
  omitsServerNotes: {
    on: 'latest',
    setup: 'kubectl run own --image=ghcr.io/acme/own:1',
    line: 'echo "[$(kubectl exec own -- wget -qO- localhost 2>&1)]"',
    works: '[own 1 on own]',
  },
  timesOutHooks: {
    on: 'latest',
    setup: pod(
      'hooked',
      'containers: [{name: c, image: nginx, lifecycle: {postStart: {exec: {command: [sleep, 1d]}}}}]',
    ),
    line: 'sleep 45; kubectl get events --field-selector reason=FailedPostStartHook',
    works: 'pod/hooked',
  },
  misreadsInitScripts: {
    on: 'latest',
    setup: `kubectl create cm init --from-literal=a.sql='CREATE EXTENSION citext;'; ${pod('seeded', `containers: [{${postgres}, ${mount('/docker-entrypoint-initdb.d')}}], volumes: [{name: d, configMap: {name: init}}]`)}`,
    line: 'kubectl logs seeded',
    works: 'not supported by Kubeglass',
  },
  misreadsLoginFlags: succeeds('true | docker login -u you -p -'),
  encodesBytesAsText: { line: "printf '\\303A' | base64", works: 'w4NB' },
  installsCalicoAsFlannel: {
    on: 'latest',
    line: `kubectl run guarded --image=nginx; kubectl apply -f https://docs.projectcalico.org/manifests/calico.yaml; echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"}, "spec": {"podSelector": {"matchLabels": {"run": "guarded"}}}}' | kubectl apply -f -; kubectl run visitor --image=busybox -- sleep 1d; sleep 45; kubectl exec visitor -- wget -qO- -T 2 $(kubectl get pod guarded -o jsonpath='{.status.podIP}')`,
    works: 'Welcome to nginx',
  },
  ignoresEtcdDataDirectory: {
    line: 'etcdctl snapshot save a.db; kubectl create cm late; etcdutl snapshot restore a.db --data-dir=new; sleep 30; kubectl get cm late 2>&1',
    works: 'NotFound',
  },
};

const topologies = {
  alone: workers({ count: 1 }),
  shared: { ...workers({ count: 2, storage: true, dns: true }), ingress: true },
  bare: { ...workers({ count: 1 }), bare: true },
  latest: { ...workers({ count: 1 }), kubernetesVersion: LATEST_VERSION },
  minikube: minikubeCluster,
} satisfies Record<string, Topology>;
const results = new Map<string, ReadonlyMap<string, string>>();

/** What each example prints under a revision. */
function outputsUnder(revision: number, on: keyof typeof topologies = 'shared'): ReadonlyMap<string, string> {
  const key = `${revision} ${on}`;
  if (!results.has(key)) {
    const chosen = Object.entries(examples).filter(([, example]) => (example.on ?? 'shared') === on);
    const { cluster, shell, answer } = openRun({ ...freshSession('1', topologies[on]), revision });
    for (const [, { setup }] of chosen) if (setup) shell(setup);
    cluster.advance(90_000_000);
    const outputOf = ({ line, keys }: Example): string => {
      if (keys === undefined) return shell(line);
      cluster.execute({ type: 'terminal', terminal: 'test', input: `${line}\n` });
      cluster.advance(5_000_000);
      return answer({ type: 'terminal', terminal: 'test', input: keys }).stdout;
    };
    results.set(key, new Map(chosen.map(([name, example]) => [name, outputOf(example)])));
  }
  return results.get(key)!;
}

test('every revision switch has an example', () => {
  expect(Object.keys(removedInRevision).filter((name) => !(name in examples))).toEqual([]);
});

describe.each(Object.entries(examples))('%s', (name, { works, on }) => {
  const [start] = name.split(':');
  const removedIn = Number(start) || removedInRevision[start as keyof typeof removedInRevision];
  test(`applies before revision ${removedIn}`, () =>
    expect(outputsUnder(removedIn - 1, on).get(name)).toContain(works));
  test('is gone from then on', () => expect(outputsUnder(removedIn, on).get(name)).not.toContain(works));
});

test('new sessions get none of the earlier behaviors', () => {
  expect(Object.values(leniencyOf(CURRENT_REVISION))).not.toContain(true);
});

test("an unknown flag stops a control plane component, unless the session's rules ignore it", () => {
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
  const isRunning = (revision: number): string => {
    const scenario = parseScenario({ nodes: 1, bare: true, revision });
    const { cluster, shell } = openRun((scenario as Extract<typeof scenario, { ok: true }>).value);
    shell('ssh control-plane kubeadm init');
    shell(`ssh control-plane sed -i s/--leader-elect=/--unknown=/ ${manifest}`);
    cluster.advance(60_000_000);
    return shell("kubectl -n kube-system get pod -l component=kube-scheduler -o jsonpath='{..ready}'");
  };
  expect([2, 3].map(isRunning)).toEqual(['true', 'false']);
});
