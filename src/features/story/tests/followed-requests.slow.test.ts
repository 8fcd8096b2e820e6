import { describe, expect, it, onTestFinished } from 'vitest';
import { memorySessions } from '../../../app/state/session/index.ts';
import { Store } from '../../../app/state/store.ts';
import { CURRENT_REVISION } from '../../../protocol/sessions/revision.ts';
import { loadStory } from '../page/load.ts';
import { textOf } from '../page/build.ts';
import { WorkerHost } from '../../../hosts/worker/worker-host.ts';
import { shop, workers, type LoggedCommand, type SessionFile, type Topology } from '../../../protocol/index.ts';
import { loadTexts } from '../../../app/i18n/index.ts';
import '../../../../tests/harness/features.ts';

await Promise.all([loadTexts('en'), loadTexts('ko')]);

const S = 1_000_000;

/** The page's state with a host of its own, without a page and without a worker. */
function opened(): Store {
  const store = new Store({
    saved: memorySessions(),
    nextFrame: (callback) => void setImmediate(callback),
    connect: (listener) => {
      let open = true;
      const workerHost = new WorkerHost({
        post: (message) => open && listener.message(message),
        nowMs: () => performance.now(),
        later: (callback, delayMs) => void setTimeout(() => open && callback(), delayMs),
      });
      return { post: (message) => workerHost.receive(message), close: () => void (open = false) };
    },
  });
  onTestFinished(() => store.session.close());
  return store;
}

const policy = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: api-only-shop}
spec:
  podSelector: {matchLabels: {app: api}}
  ingress: [{from: [{podSelector: {matchLabels: {app: shop}}}]}]
`;

/** `web` is a pod that may ask; `api` has two pods, `empty` none, and `wrong` the port of nobody. */
const cluster: readonly LoggedCommand['command'][] = [
  { type: 'kubectl', line: 'kubectl create deployment api --image=nginx --replicas=2' },
  { type: 'kubectl', line: 'kubectl expose deployment api --port=80 --type=NodePort' },
  { type: 'kubectl', line: 'kubectl create service clusterip empty --tcp=80' },
  { type: 'kubectl', line: 'kubectl expose deployment api --name=wrong --port=80 --target-port=8080' },
  { type: 'kubectl', line: 'kubectl run web --image=nginx' },
];

interface Case {
  readonly topology?: Partial<Topology>;
  readonly manifest?: string;
  /** Given before there are any machines. */
  readonly first?: LoggedCommand['command'];
}

/** The page on a session that has come to its end. */
async function lookingAt(session: SessionFile): Promise<Store> {
  const store = opened();
  store.session.start(session, { paused: true });
  await new Promise<void>((resolve) => {
    store.playback.subscribe(({ ready, nowUs }) => ready && nowUs >= session.playheadUs && resolve());
  });
  return store;
}

async function scriptOf(store: Store, about: string): Promise<readonly string[]> {
  const told = await loadStory(store, { id: 'request', about }, new AbortController().signal);
  const instants = told.steps.flatMap(({ message, untilUs }) => [message.sentUs, untilUs]);
  expect(instants).toEqual(instants.toSorted((a, b) => a - b));
  return told.steps.flatMap((step) => {
    const { title, text } = textOf('en', told, step);
    expect(textOf('ko', told, step).title).toMatch(/[가-힣]/);
    return [`${step.spec.id}: ${title}`, `  ${text}`];
  });
}

/** Types a line on a cluster that is there, and tells where the last request went that the terminal offers to follow. */
async function story(line: string, { topology, manifest, first }: Case = {}): Promise<readonly string[]> {
  const commands = [...cluster, ...(manifest ? [{ type: 'apply', manifest } as const] : [])].map((command, index) => ({
    atUs: (20 + index) * S,
    command,
  }));
  const typed = { atUs: 80 * S, command: { type: 'terminal', terminal: 'page', input: `${line}\n` } as const };
  const store = await lookingAt({
    version: 1,
    seed: 'follow',
    naming: 'asked',
    revision: CURRENT_REVISION,
    topology: { ...workers({ count: 3, dns: true }), ...topology },
    commands: [...(first ? [{ atUs: 0, command: first }] : []), ...commands, typed],
    playheadUs: 110 * S,
  });
  const { request } = store.transcript.getState().records.findLast(({ kind }) => kind === 'request')!;
  return scriptOf(store, `packet/${request}`);
}

describe('a request that somebody makes in the terminal can be followed', () => {
  it('from a pod, by the name of a Service, to another pod and back', async () => {
    expect(await story('kubectl exec web -- curl -s http://api')).toMatchInlineSnapshot(`
      [
        "lookup: web looks up the address of api: 10.96.45.94.",
        "  The search domains in the pod's /etc/resolv.conf expand the name to api.default.svc.cluster.local, which CoreDNS resolves.",
        "leaves: The request leaves web through eth0.",
        "  eth0 is the pod's network interface, connected to node-1. The packet goes from 10.244.4.216 to 10.96.45.94:80.",
        "rule: The node's rules choose a Ready pod: 10.244.5.70:80.",
        "  The matching kube-proxy rule: -A KUBE-SVC-BL4VTDSJDQ5TV32O -m comment --comment "default/api -> 10.244.5.70:80" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-73YGOKGBXNXXRE35",
        "tracked: node-1 tracks the connection so that the response can return.",
        "  10.244.4.216 connected to 10.96.45.94:80, but 10.244.5.70:80 responds. Neither side sees the address translation.",
        "onward: node-1 forwards it to a pod on node-2.",
        "  The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.",
        "there: On node-2, it enters api-7677669668-6wc74 through eth0.",
        "  Each pod has its own network namespace, with its own IP address, eth0 interface and ports.",
        "answers: The pod on node-2 responds.",
        "  The response returns along the same path.",
        "returns: web gets the response after 1 ms.",
        "  The status is 200. To web, the response appears to come from 10.96.45.94:80.",
      ]
    `);
  });
  it('from a pod that was started for it', async () => {
    expect(await story('kubectl run tmp --rm -it --restart=Never --image=busybox -- wget -qO- http://api'))
      .toMatchInlineSnapshot(`
        [
          "lookup: tmp looks up the address of api: 10.96.45.94.",
          "  The search domains in the pod's /etc/resolv.conf expand the name to api.default.svc.cluster.local, which CoreDNS resolves.",
          "leaves: The request leaves tmp through eth0.",
          "  eth0 is the pod's network interface, connected to node-3. The packet goes from 10.244.6.224 to 10.96.45.94:80.",
          "rule: The node's rules choose a Ready pod: 10.244.5.70:80.",
          "  The matching kube-proxy rule: -A KUBE-SVC-BL4VTDSJDQ5TV32O -m comment --comment "default/api -> 10.244.5.70:80" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-73YGOKGBXNXXRE35",
          "tracked: node-3 tracks the connection so that the response can return.",
          "  10.244.6.224 connected to 10.96.45.94:80, but 10.244.5.70:80 responds. Neither side sees the address translation.",
          "onward: node-3 forwards it to a pod on node-2.",
          "  The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.",
          "there: On node-2, it enters api-7677669668-6wc74 through eth0.",
          "  Each pod has its own network namespace, with its own IP address, eth0 interface and ports.",
          "answers: The pod on node-2 responds.",
          "  The response returns along the same path.",
          "returns: tmp gets the response after 1 ms.",
          "  The status is 200. To tmp, the response appears to come from 10.96.45.94:80.",
        ]
      `);
  });
  it('from a pod to the API server', async () => {
    expect(await story('kubectl exec web -- curl -sk https://kubernetes')).toMatchInlineSnapshot(`
      [
        "lookup: web looks up the address of kubernetes: 10.96.0.1.",
        "  The search domains in the pod's /etc/resolv.conf expand the name to kubernetes.default.svc.cluster.local, which CoreDNS resolves.",
        "leaves: The request leaves web through eth0.",
        "  eth0 is the pod's network interface, connected to node-1. The packet goes from 10.244.4.216 to 10.96.0.1:443.",
        "rule: The node's rules forward it to 172.18.0.2:6443.",
        "  The matching kube-proxy rule: -A KUBE-SVC-NPX46M4PTMTKRN6Y -m comment --comment "default/kubernetes:https -> 172.18.0.2:6443" -j KUBE-SEP-V2PECCYPB6X2GSCW",
        "tracked: node-1 tracks the connection so that the response can return.",
        "  10.244.4.216 connected to 10.96.0.1:443, but 172.18.0.2:6443 responds. Neither side sees the address translation.",
        "onward: node-1 forwards it to control-plane.",
        "  The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.",
        "there: A process on control-plane is listening on port 6443.",
        "  It uses the host network, so it shares the node's address.",
        "answers: control-plane responds.",
        "  The response returns along the same path.",
        "returns: web gets the response after 710 µs.",
        "  The status is 403. To web, the response appears to come from 10.96.0.1:443.",
      ]
    `);
  });
  it('from a machine, by a node port of another', async () => {
    expect(
      await story(
        "ssh node-1 curl -s http://node-2:$(kubectl get service api -o jsonpath='{.spec.ports[0].nodePort}')",
      ),
    ).toMatchInlineSnapshot(`
      [
        "leaves: node-1 sends the request.",
        "  The packet goes from 172.18.0.4 to 172.18.0.5:32133.",
        "arrives: The request arrives at node-2.",
        "  Its destination is 172.18.0.5:32133.",
        "rule: The node's rules choose a Ready pod: 10.244.6.22:80.",
        "  The matching kube-proxy rule: -A KUBE-SVC-BL4VTDSJDQ5TV32O -m comment --comment "default/api -> 10.244.6.22:80" -j KUBE-SEP-TIRQQUCC5RUYHPSO",
        "tracked: node-2 tracks the connection so that the response can return.",
        "  172.18.0.4 connected to 172.18.0.5:32133, but 10.244.6.22:80 responds. The pod sees node-2 as its client.",
        "onward: node-2 forwards it to a pod on node-3.",
        "  The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.",
        "there: On node-3, it enters api-7677669668-4m7cp through eth0.",
        "  Each pod has its own network namespace, with its own IP address, eth0 interface and ports.",
        "answers: The pod on node-3 responds.",
        "  The response returns along the same path.",
        "returns: node-1 gets the response after 2 ms.",
        "  The status is 200. To node-1, the response appears to come from 172.18.0.5:32133.",
      ]
    `);
  });
  it('from the terminal itself', async () => {
    expect(await story("curl -s http://node-2:$(kubectl get service api -o jsonpath='{.spec.ports[0].nodePort}')"))
      .toMatchInlineSnapshot(`
        [
          "sent: Your request for 172.18.0.5:32133 arrives at node-2.",
          "  Any node can handle it, because every node has the rules for every Service.",
          "rule: The node's rules choose a Ready pod: 10.244.6.22:80.",
          "  The matching kube-proxy rule: -A KUBE-SVC-BL4VTDSJDQ5TV32O -m comment --comment "default/api -> 10.244.6.22:80" -j KUBE-SEP-TIRQQUCC5RUYHPSO",
          "tracked: node-2 tracks the connection so that the response can return.",
          "  172.19.197.19 connected to 172.18.0.5:32133, but 10.244.6.22:80 responds. The pod sees node-2 as its client.",
          "onward: node-2 forwards it to a pod on node-3.",
          "  The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.",
          "there: On node-3, it enters api-7677669668-4m7cp through eth0.",
          "  Each pod has its own network namespace, with its own IP address, eth0 interface and ports.",
          "answers: The pod on node-3 responds.",
          "  The response returns along the same path.",
          "returns: You get the response after 2 ms.",
          "  The status is 200. The response appears to come from 172.18.0.5:32133.",
        ]
      `);
  });
  it('a question for a name', async () => {
    expect(
      await story('kubectl run tmp --rm -it --restart=Never --image=busybox -- nslookup api.default.svc.cluster.local'),
    ).toMatchInlineSnapshot(`
      [
        "leaves: tmp sends a DNS query for api.",
        "  eth0 is the pod's network interface, connected to node-3. The packet goes from 10.244.6.224 to 10.96.0.10:53.",
        "rule: The node's rules choose a Ready pod: 10.244.2.86:53.",
        "  The matching kube-proxy rule: -A KUBE-SVC-TCOU7JCQXEZGVUNU -m comment --comment "kube-system/kube-dns:dns -> 10.244.2.86:53" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-L3TZSGEF5DQNTEOS",
        "tracked: node-3 tracks the connection so that the response can return.",
        "  10.244.6.224 connected to 10.96.0.10:53, but 10.244.2.86:53 responds. Neither side sees the address translation.",
        "onward: node-3 forwards it to a pod on control-plane.",
        "  The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.",
        "there: On control-plane, it enters coredns-54f69986ff-f79zv through eth0.",
        "  Each pod has its own network namespace, with its own IP address, eth0 interface and ports.",
        "answers: The pod on control-plane responds.",
        "  The response returns along the same path.",
        "found: api resolves to 10.96.45.94, after 1.2 ms.",
        "  CoreDNS knows the address because it watches all Services through the API server.",
      ]
    `);
  });
});

describe('a request that fails ends where it failed', () => {
  it('at a name that nobody knows', async () => {
    expect(await story('kubectl exec web -- curl -s http://nobody')).toMatchInlineSnapshot(`
      [
        "leaves: web sends a DNS query for nobody.",
        "  eth0 is the pod's network interface, connected to node-1. The packet goes from 10.244.4.216 to 10.96.0.10:53.",
        "rule: The node's rules choose a Ready pod: 10.244.2.86:53.",
        "  The matching kube-proxy rule: -A KUBE-SVC-TCOU7JCQXEZGVUNU -m comment --comment "kube-system/kube-dns:dns -> 10.244.2.86:53" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-L3TZSGEF5DQNTEOS",
        "tracked: node-1 tracks the connection so that the response can return.",
        "  10.244.4.216 connected to 10.96.0.10:53, but 10.244.2.86:53 responds. Neither side sees the address translation.",
        "onward: node-1 forwards it to a pod on control-plane.",
        "  The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.",
        "there: On control-plane, it enters coredns-54f69986ff-f79zv through eth0.",
        "  Each pod has its own network namespace, with its own IP address, eth0 interface and ports.",
        "answers: The pod on control-plane responds.",
        "  The response returns along the same path.",
        "unknown: The DNS server can't resolve nobody.",
        "  It returned NXDOMAIN for nobody.default.svc.cluster.local, nobody.svc.cluster.local, nobody.cluster.local, nobody. Check that the Service exists in this namespace.",
      ]
    `);
  });
  it('at the rule of a Service without pods', async () => {
    expect(await story('kubectl exec web -- curl -s http://empty')).toMatchInlineSnapshot(`
      [
        "lookup: web looks up the address of empty: 10.96.214.6.",
        "  The search domains in the pod's /etc/resolv.conf expand the name to empty.default.svc.cluster.local, which CoreDNS resolves.",
        "leaves: The request leaves web through eth0.",
        "  eth0 is the pod's network interface, connected to node-1. The packet goes from 10.244.4.216 to 10.96.214.6:80.",
        "rejected: node-1 rejects it: empty has no Ready pod.",
        "  The matching kube-proxy rule: -A KUBE-SERVICES -d 10.96.214.6/32 -p tcp -m comment --comment "default/empty:80 has no endpoints" -m tcp --dport 80 -j REJECT --reject-with icmp-port-unreachable",
      ]
    `);
  });
  it('at a container that listens on another port', async () => {
    expect(await story('kubectl exec web -- curl -s http://wrong')).toMatchInlineSnapshot(`
      [
        "lookup: web looks up the address of wrong: 10.96.49.178.",
        "  The search domains in the pod's /etc/resolv.conf expand the name to wrong.default.svc.cluster.local, which CoreDNS resolves.",
        "leaves: The request leaves web through eth0.",
        "  eth0 is the pod's network interface, connected to node-1. The packet goes from 10.244.4.216 to 10.96.49.178:80.",
        "rule: The node's rules choose a Ready pod: 10.244.5.70:8080.",
        "  The matching kube-proxy rule: -A KUBE-SVC-YLSZZVX3DMO5EHN3 -m comment --comment "default/wrong -> 10.244.5.70:8080" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-MDMPSLGNLAMWSKD2",
        "onward: node-1 forwards it to a pod on node-2.",
        "  The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.",
        "refused: Nothing in api-7677669668-6wc74 is listening on port 8080.",
        "  The connection is refused. Check that the targetPort of wrong matches the port that the container listens on.",
      ]
    `);
  });
  it('at a port that the Service does not have', async () => {
    expect((await story('kubectl exec web -- curl -s -m 4 http://api:81')).slice(-2)).toMatchInlineSnapshot(`
      [
        "timeout: The request times out after 4 s.",
        "  The address belongs to api, but the port is wrong, so no rule matches 10.96.45.94:81.",
      ]
    `);
  });
  it('at a NetworkPolicy', async () => {
    expect(
      await story('kubectl exec web -- curl -s -m 5 http://api', {
        topology: { networkPlugin: 'policy' },
        manifest: policy,
      }),
    ).toMatchInlineSnapshot(`
      [
        "lookup: web looks up the address of api: 10.96.45.94.",
        "  The search domains in the pod's /etc/resolv.conf expand the name to api.default.svc.cluster.local, which CoreDNS resolves.",
        "leaves: The request leaves web through eth0.",
        "  eth0 is the pod's network interface, connected to node-1. The packet goes from 10.244.4.216 to 10.96.45.94:80.",
        "rule: The node's rules choose a Ready pod: 10.244.5.70:80.",
        "  The matching kube-proxy rule: -A KUBE-SVC-BL4VTDSJDQ5TV32O -m comment --comment "default/api -> 10.244.5.70:80" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-73YGOKGBXNXXRE35",
        "onward: node-1 forwards it to a pod on node-2.",
        "  The rules picked one of the Ready pods. kube-proxy writes the rules, but the kernel forwards the packets.",
        "stopped: The packet is blocked: api-only-shop doesn't allow this ingress.",
        "  Once a NetworkPolicy selects api-7677669668-6wc74, only the traffic it lists is allowed. The packet was silently dropped, and the sender waited 5 s.",
      ]
    `);
  });
});

it('a cloud without routes to its machines’ pods is where their requests end', async () => {
  const first = { type: 'fault', fault: 'set-quota', target: 'routes', limit: 0 } as const;
  // The scheduler waits for routes.
  const manifest = ['node-1', 'node-2']
    .map(
      (node) =>
        `apiVersion: v1\nkind: Pod\nmetadata: {name: on-${node}}\nspec: {nodeName: ${node}, containers: [{name: web, image: nginx}]}`,
    )
    .join('\n---\n');
  const address = "$(kubectl get pod on-node-2 -o jsonpath='{.status.podIP}')";
  const script = await story(`kubectl exec on-node-1 -- curl -s -m 5 http://${address}`, {
    topology: { cloud: true },
    manifest,
    first,
  });
  expect(script.at(-2)).toBe("unrouted: The network has no route between the two nodes' pods.");
});

describe('each mode of kube-proxy has its own rule', () => {
  it.each(['ipvs', 'nftables', 'userspace'] as const)('%s', async (proxyMode) => {
    expect(await story('kubectl exec web -- curl -s http://api', { topology: { proxyMode } })).toMatchSnapshot();
  });
});

it('the latest request of end users for a Service is followed in the same way', async () => {
  const store = await lookingAt({ ...shop, playheadUs: 50 * S });
  expect(await scriptOf(store, 'services/default/shop')).toMatchSnapshot();
  expect(await scriptOf(store, 'services/default/nobody')).toEqual([]);
});

it('a request of minutes ago that stands for its second is followed to where it was lost', async () => {
  const off = { atUs: 50 * S, command: { type: 'fault', fault: 'power-off', target: 'node-2' } } as const;
  const store = await lookingAt({ ...shop, commands: [...shop.commands, off], playheadUs: 180 * S });
  const { example } = store.tallies.between(50 * S, 70 * S).find(({ failed }) => failed > 0)!;
  expect(await scriptOf(store, `packet/${example.request}`)).toMatchSnapshot();
});

it('a command that needs no network offers nothing to follow', async () => {
  const commands = ['kubectl get nodes', 'ssh node-1 hostname'].map((line, index) => ({
    atUs: (40 + 5 * index) * S,
    command: { type: 'terminal', terminal: 'page', input: `${line}\n` } as const,
  }));
  const store = await lookingAt({ ...shop, commands: [...shop.commands, ...commands], playheadUs: 60 * S });
  const { records } = store.transcript.getState();
  expect(records.filter(({ kind }) => kind === 'typed')).toHaveLength(2);
  expect(records.filter(({ kind }) => kind === 'request')).toEqual([]);
});
