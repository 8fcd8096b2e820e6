import { expect, onTestFinished, test, vi } from 'vitest';
import { parseStartOrder } from '../../src/hosts/node/control/start.ts';
import { main } from '../../src/hosts/node/main.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { openRun } from '../harness/session-run.ts';

const MANIFEST = `
apiVersion: v1
kind: Pod
metadata: {name: own-init}
spec:
  initContainers: [{name: migrate, image: "ghcr.io/acme/api:1", args: [migrate]}]
  containers: [{name: web, image: "nginx:1.27"}]
---
apiVersion: v1
kind: Pod
metadata: {name: busybox-init}
spec:
  initContainers: [{name: hello, image: "busybox:1.36", command: [echo, hello]}]
  containers: [{name: web, image: "httpd:2.4"}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: own-job}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: work, image: "ghcr.io/acme/report:1"}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: misspelled}
spec:
  containers: [{name: db, image: "postgress:16"}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`;

test('without --nodes and --scenario, the cluster pulls images and runs programs as on the page', () => {
  const { cluster, answer, shell } = openRun(parseServeOptions([]).session);
  expect(answer({ type: 'apply', manifest: MANIFEST }).stderr).toBe('');
  cluster.advance(90_000_000);
  const pods = shell('kubectl get pods');
  expect(pods).toMatch(/^own-init +1\/1 +Running/m);
  expect(pods).toMatch(/^busybox-init +1\/1 +Running/m);
  expect(pods).toMatch(/^misspelled +0\/1 +(ErrImagePull|ImagePullBackOff)/m);
  expect(shell('kubectl get job own-job')).toContain('Complete');
  expect(shell('kubectl logs busybox-init -c hello')).toBe('hello\n');
  expect(shell('kubectl logs busybox-init -c web')).toContain('Apache');
  expect(shell('kubectl get pvc data')).toContain('Bound');
  expect(shell('kubectl top nodes')).toMatch(/^node-0 +\d+m/m);
});

test.each([[[]], [['--zones', 'a,b']]])('%j has the node names, zones and sizes of --nodes 3', (argv: string[]) => {
  const { topology } = parseServeOptions(argv).session;
  const hollow = parseServeOptions([...argv, '--nodes', '3']).session.topology;
  expect([topology.hollow, hollow.hollow]).toEqual([undefined, true]);
  expect([topology.nodes, topology.controlPlane]).toEqual([hollow.nodes, hollow.controlPlane]);
});

test('POST /kubeglass/v1/start follows the same rule as the command line', () => {
  expect(parseStartOrder({})).toEqual({ session: parseServeOptions([]).session });
  expect(parseStartOrder({ nodes: 3 })).toEqual({ session: parseServeOptions(['--nodes', '3']).session });
});

test.each([
  [['--nodes', '1'], true],
  [[], false],
])('the startup message for %j mentions hollow nodes: %s', async (argv, isHollow) => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  // The server's signal handlers would end the test process.
  const once = vi.spyOn(process, 'once').mockReturnValue(process);
  onTestFinished(() => [log, once].forEach((spy) => spy.mockRestore()));
  const server = await main(['--headless', '--port', '0', ...argv], '');
  await server?.close();
  const output = log.mock.calls.join('\n');
  expect(output).toMatch(/^Kubeglass is at /);
  expect(output.includes('The nodes are hollow')).toBe(isHollow);
});
