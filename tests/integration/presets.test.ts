import { expect, test } from 'vitest';
import { sessionNamed } from '../../src/app/shell/cluster-editor/named.ts';
import { openRun } from '../harness/session-run.ts';

const DENY_ALL = JSON.stringify({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'deny' },
  spec: { podSelector: {} },
});

test.each(['shop', 'empty', 'one', 'cloud'])('#start=%s resolves names and enforces NetworkPolicies', (name) => {
  const { shell } = openRun(sessionNamed(`#start=${name}`)!);
  shell('kubectl run web --image=nginx --port=80 --expose; kubectl run client --image=busybox -- sleep 1d');
  shell('kubectl wait --for=condition=Ready pod/web pod/client; sleep 3');
  const request = 'kubectl exec client -- wget --spider -T 2 web 2>&1';
  expect(shell(request)).toContain('remote file exists');
  shell(`echo '${DENY_ALL}' | kubectl apply -f -; sleep 1`);
  expect(shell(request)).toContain('download timed out');
});

test("the demo shop's CoreDNS stays off the workers", () => {
  const { shell } = openRun(sessionNamed('#start=shop')!);
  const nodes = shell("kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{..spec.nodeName}'");
  expect(nodes).toBe('control-plane control-plane');
});

const PLACES = 'kubectl get pods --no-headers -o custom-columns=:.metadata.name,:.spec.nodeName';

test('#start=shop keeps the pods and the Service that it was released with', () => {
  const { shell } = openRun(sessionNamed('#start=shop@1.37')!);
  expect(shell(PLACES)).toMatch(/8x7dc +node-3\n.*fhlzn +node-1\n.*2nvdv +node-2\n.*p56n7 +node-1\n.*rkswl +node-3/);
  expect(shell('kubectl get service shop')).toMatch(/ClusterIP +10.96.236.12/);
});

test.each(['shop', '1', '6'])('with the seed %s, the demo has a shop pod on each node behind a node port', (seed) => {
  const { shell, cluster } = openRun({ ...sessionNamed('#start=demo@1.37')!, seed });
  expect(
    shell(`${PLACES} -l app=shop`)
      .match(/node-\d/g)!
      .sort(),
  ).toEqual(['node-1', 'node-2', 'node-3']);
  expect(cluster.inspect('users/traffic')).toMatchObject({
    streams: [{ via: 'NodePort', failed: 0, refused: 0, lost: 0 }],
  });
  // The opening follows the replacement of one pod.
  if (seed === 'shop') expect(shell(PLACES).match(/node-2/g)).toHaveLength(1);
});
