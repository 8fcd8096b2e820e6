import { expect, test } from 'vitest';
import { workers } from '../../../protocol/index.ts';
import { Cluster } from '../cluster.ts';
import { STUDENT_LABEL, STUDENT_ROLE } from './students.ts';

const SECOND_US = 1_000_000;
const LOOP =
  'a=$(date +%s); for i in $(seq 400); do wget -qO- localhost:1 2>/dev/null; done; echo $(($(date +%s) - a))';

/** Runs the kubectl lines in `setUp`, then three pods in the namespace `student-a`. Returns what the pods did. */
function runPods(...setUp: readonly string[]) {
  const cluster = Cluster.create({ seed: 'students', topology: workers({ count: 1 }), freeze: true });
  const kubectl = (line: string, seconds = 1): string => {
    let output = '';
    cluster.execute({ type: 'kubectl', line: `-n student-a ${line}` }, ({ exitCode, stdout, stderr }) => {
      expect({ exitCode, stderr }).toMatchObject({ exitCode: 0 });
      output = stdout;
    });
    cluster.runUntil(cluster.nowUs + seconds * SECOND_US);
    return output;
  };
  cluster.runUntil(30 * SECOND_US);
  for (const line of ['create namespace student-a', ...setUp]) kubectl(line);
  const run = (name: string, rest: string) => kubectl(`run ${name} --restart Never --image ${rest}`, 30);
  run('dns', 'registry.k8s.io/coredns/coredns:v1.11.3');
  run('loop', `busybox:1.36 -- sh -c '${LOOP}'`);
  run('cli', "bitnami/kubectl --command -- sh -c 'touch /tmp/c; KUBECONFIG=/tmp/c kubectl auth whoami'");
  return {
    refusesDaemon: kubectl('logs dns').includes('only the teacher'),
    loopSeconds: Number(kubectl('logs loop')),
    user: /Username +(\S+)/.exec(kubectl('logs cli'))?.[1],
  };
}

test("without a class, a namespace with a student's name is like any other", () => {
  expect(runPods()).toEqual({ refusesDaemon: false, loopSeconds: 0, user: 'kubernetes-admin' });
});

const createRole = `create clusterrole ${STUDENT_ROLE} --verb get --resource nodes`;

test.each([
  ["a student's namespace exists", [`label namespace student-a ${STUDENT_LABEL}=true`]],
  ["the students' ClusterRole exists", [createRole]],
  ["the students' ClusterRole has been deleted", [createRole, `delete clusterrole ${STUDENT_ROLE}`]],
])('pods are restricted when %s', (_, setUp) => {
  const user = 'system:serviceaccount:student-a:default';
  expect(runPods(...setUp)).toEqual({ refusesDaemon: true, loopSeconds: 10, user });
});
