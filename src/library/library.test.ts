import { expect, test } from 'vitest';
import { shop } from '../protocol/index.ts';
import { unpackText } from '../protocol/text/packed-text.ts';
import { createCluster } from './index.ts';

const PODS = `kubectl get pods -o jsonpath='{range .items[*]}{.spec.nodeName} {.metadata.deletionTimestamp}{"\\n"}{end}'`;

test('pods leave a node without power, and the session and its link reproduce that', async () => {
  const cluster = await createCluster({ nodes: 3 });
  expect(await cluster.run('kubectl create deployment web --image=nginx --replicas=3')).toEqual({
    stdout: 'deployment.apps/web created\n',
    stderr: '',
    exitCode: 0,
  });
  await cluster.run('kubectl rollout status deployment web');
  await cluster.fault('power-off', 'node-2');
  await cluster.advance('6m');
  const session = cluster.session();
  expect(JSON.parse(unpackText(cluster.link().replace('http://127.0.0.1:8001/#s=', ''), 1e6)!)).toEqual(session);
  const pods = await cluster.run(PODS);
  expect(pods.stdout.match(/^node-[13] $/gm)).toHaveLength(3);
  expect(pods.stdout).toMatch(/^node-2 \d/m);
  for (const saved of [session, JSON.stringify(session)]) {
    const again = await createCluster(saved);
    expect(again.session()).toEqual(session);
    expect(await again.run(PODS)).toEqual(pods);
  }
});

test('a session keeps the slides and the other futures of the session that was opened', async () => {
  const bookmarks = [{ atUs: 1_000_000, name: 'Start', text: 'Three nodes' }];
  const futures = [
    { toUs: 2_000_000, commands: [{ atUs: 1_000_000, command: { type: 'kubectl', line: 'get nodes' } }] },
  ];
  const cluster = await createCluster({ ...(await createCluster({ nodes: 1 })).session(), bookmarks, futures });
  await cluster.run('kubectl create configmap a');
  expect(cluster.session()).toMatchObject({ bookmarks, futures });
  expect((await createCluster(cluster.session())).session()).toEqual(cluster.session());
});

test("a scenario's manifests exist when the cluster is returned, and a session of the page opens too", async () => {
  const cluster = await createCluster(
    'nodes: 1\nmanifests: |\n  apiVersion: v1\n  kind: ConfigMap\n  metadata: {name: a}',
  );
  expect((await cluster.run('kubectl get cm/a -o name')).stdout).toBe('configmap/a\n');
  expect((await (await createCluster(shop)).run('kubectl get deploy shop -o name')).exitCode).toBe(0);
});

test('each command has a shell of its own, and they share their files', async () => {
  const cluster = await createCluster({ nodes: 1 });
  await cluster.run("export A=1\ncat > note <<'END'\nit's $A\nEND");
  expect(await cluster.run('cat note; echo "[$A]" >&2; exit 3')).toEqual({
    stdout: "it's $A\n",
    stderr: '[]\n',
    exitCode: 3,
  });
  expect(await cluster.run('echo "unfinished')).toMatchObject({ stderr: expect.stringMatching(/\S/), exitCode: 2 });
  await cluster.run('ssh node-1');
  expect((await cluster.run('ssh node-1 hostname; ls note')).stdout).toBe('node-1\nnote\n');
  expect(await cluster.run('cat')).toEqual({ stdout: '', stderr: '', exitCode: 0 });
});

test.each([
  ['kubectl get nodes -w', /node-1 +Ready/],
  ["trap '' INT; echo started; sleep infinity", /started/],
  ['echo started; while true; do :; done', /started/],
])('%s is interrupted, with its output so far', async (command, output) => {
  const cluster = await createCluster({ nodes: 1 });
  const { stdout, stderr, exitCode } = await cluster.run(command, { timeout: '5s' });
  expect([stdout, stderr, exitCode]).toEqual([expect.stringMatching(output), expect.stringContaining('after 5s'), 124]);
  expect((await cluster.run('echo next')).stdout).toBe('next\n');
});

test.each([
  [{ nodes: 0 }, 'nodes: must be'],
  [{ node: 3 }, /^node: must be one of: .*nodes/],
  [null, 'scenario: must be an object'],
  ['', 'scenario: is empty'],
  [' \t\r\n', 'scenario: is empty'],
  ['```yaml\nnodes: 1\n```', /^scenario: line 1 is a Markdown code fence/],
  ['---\nkubeglass: 1\n---\n', 'scenario: is a lesson'],
  ['behaviors: [{image: a, memory: 120m}]', 'needs a unit of memory'],
  ['behaviors: [{image: a, memory: -1Gi}]', 'must be greater than 0'],
  ['nodes: [', 'scenario: line 1'],
  ['apiVersion: v1\nkind: Pod', 'put them under "manifests"'],
  [{ version: 1, seed: 'a' }, 'session.topology'],
  [{ nodes: 1, manifests: 'apiVersion: v1\nkind: Nothing\nmetadata: {name: a}' }, /^manifests: .*Nothing/s],
])('the source %j is rejected', async (source, message) => {
  await expect(createCluster(source as never)).rejects.toThrow(message);
});

test('invalid arguments are rejected by name', async () => {
  const cluster = await createCluster({ nodes: 1 });
  await expect(cluster.run(7 as never)).rejects.toThrow('command: must be text');
  await expect(cluster.run('echo \u0003')).rejects.toThrow("command: can't contain");
  await expect(cluster.run('ls', { timeout: 'soon' })).rejects.toThrow('timeout: must be');
  await expect(cluster.run('ls', { timout: '1s' } as never)).rejects.toThrow('timout: unknown field');
  for (const duration of [360, '6', '-1s', '9000h'])
    await expect(cluster.advance(duration as never)).rejects.toThrow('duration: must be');
  await expect(cluster.fault('explode' as never, 'node-1')).rejects.toThrow(/^fault: must be one of: .*power-off/);
  await expect(cluster.fault('slow', 'node-1', { extraMs: -1 })).rejects.toThrow('extraMs: must be');
  await expect(cluster.fault('slow', 'node-1', { delay: 1 } as never)).rejects.toThrow('delay: unknown field');
  expect(() => cluster.link('example.com')).toThrow('page: must be a URL');
  expect(cluster.session().commands).toEqual([]);
  await expect(cluster.fault('power-off', 'node-9')).rejects.toThrow('node-9');
});

test.each([
  'kubectl create secret generic db --from-literal=a=b --dry-run=client',
  'K=secret; kubectl create $K generic db --from-literal=a=b',
  "kubectl create configmap conf --from-literal=url='postgres://app:made-up@db/app'",
])('after %s, a link needs includeSecrets', async (command) => {
  const cluster = await createCluster({ nodes: 1, dns: true, storage: true, metrics: true });
  expect(cluster.link()).toContain('#s=');
  await cluster.run(command);
  expect(() => cluster.link()).toThrow('would reveal a Secret or a password');
  expect(() => cluster.link('', { includeSecrets: 'no' as never })).toThrow('{ includeSecrets: true }');
  expect(JSON.parse(unpackText(cluster.link('', { includeSecrets: true }).slice(3), 1e6)!)).toEqual(cluster.session());
});

const DENY_ALL = `kubectl apply -f - <<END
{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny"}, "spec": {"podSelector": {}}}
END`;

test.each([
  [undefined, true, true],
  [{ nodes: 1 }, true, true],
  [{ nodes: 1, dns: undefined, cloud: true }, true, true],
  [{ nodes: 1, controlPlane: { node: false } }, true, true],
  [{ nodes: 1, running: [] }, true, true],
  [{ nodes: 1, dns: false }, false, true],
  [{ nodes: 1, networkPlugin: 'bridge' }, true, false],
  ['nodes: 1', false, false],
])('from %j, DNS is %s and NetworkPolicies are %s, also in a replay', async (source, hasDns, enforces) => {
  const first = await createCluster(source);
  await first.run('kubectl run web --image=nginx --port=80 --expose; kubectl run c --image=busybox -- sleep 1d');
  await first.run('kubectl wait --for=condition=Ready pod --all; sleep 2');
  const cluster = await createCluster(first.session());
  expect(cluster.differences).toEqual([]);
  const reaches = async (host: string) => (await cluster.run(`kubectl exec c -- wget -T2 -O- ${host}`)).exitCode === 0;
  expect(await reaches('web')).toBe(hasDns);
  await cluster.run(`${DENY_ALL}\nsleep 2`);
  expect(await reaches('$(kubectl get pod web -o jsonpath={.status.podIP})')).toBe(!enforces);
});

test.each([{ bare: true }, { minikube: true }, { hollow: true }])('%j needs no other setting', async (source) => {
  await expect(createCluster({ nodes: 1, ...source })).resolves.toBeDefined();
});

test.each([
  ['kubectl exec p -- BOTH', 'e\n'],
  ['echo | kubectl exec -i p -- timeout 5 xargs BOTH', 'e\n'],
  ['echo | kubectl run -qi q --image=busybox --restart=Never -- BOTH', 'e\n'],
  ['echo | kubectl debug -qi p --image=busybox -- BOTH 2>err; tail -1 err >&2', 'e\n'],
  ['sudo timeout 5 BOTH', 'e\n'],
  ['ssh node-1 "BOTH"', 'e\n'],
  ['ssh -tt node-1 "BOTH"', ''],
  ['ssh node-1 "crictl exec ID BOTH"', 'e\n'],
  ['ssh node-1 "crictl exec -it ID BOTH"', ''],
  ['ssh node-1 "crictl logs ID"', 'e\n'],
  ['kubectl logs p', ''],
])('the standard error of %s is %j', async (line, stderr) => {
  const cluster = await createCluster('nodes: 1');
  await cluster.run("kubectl run p --image=busybox -- sh -c 'echo o; echo e >&2; sleep 1d'; sleep 20");
  const command = line.replace('BOTH', "sh -c 'sleep 3; echo o; echo e >&2'").replace('ID', '\\$(crictl ps -q)');
  expect(await cluster.run(command)).toEqual({ stdout: stderr ? 'o\n' : 'o\ne\n', stderr, exitCode: 0 });
});

test('nginx prints its version and its test results on standard error', async () => {
  const cluster = await createCluster('nodes: 1');
  await cluster.run('kubectl run p --image=nginx; kubectl wait --for=condition=Ready pod/p');
  const { stdout, stderr } = await cluster.run("kubectl exec p -- sh -c 'nginx -v; nginx -t'");
  expect([stdout, stderr]).toEqual(['', expect.stringMatching(/^nginx version.*test is successful\n$/s)]);
});
