// The lines that the tester types into the terminal.
import { store } from '../../src/app/state/index.ts';
import { splitObjectKey } from '../../src/read-cluster/objects.ts';

/** None of these changes the cluster, although some look as if they would. */
export const READS = [
  'kubectl get pods -o wide',
  'kubectl -n default get pods',
  'k get deploy,rs,svc -A',
  'kubectl describe nodes | grep Taints',
  'kubectl --namespace=default describe deployment shop',
  'kubectl get events --sort-by=.lastTimestamp',
  'kubectl rollout history deployment/shop',
  'kubectl auth can-i delete pods',
  'kubectl scale deployment/shop --replicas=9 --dry-run=server',
  'kubectl create deployment test --image=nginx --dry-run=client -o yaml',
  'kubectl delete pod no-such-pod',
  'kubectl gte pods',
];

const namesOf = (resource: string): string[] =>
  store()
    .world.byResource.keys(resource)
    .map(splitObjectKey)
    .filter(({ namespace }) => namespace === '' || namespace === 'default')
    .map(({ name }) => name);

/** The lines for each object of a resource. */
const WRITES: Readonly<Record<string, readonly string[]>> = {
  deployments: [
    'scale deployment/NAME --replicas=0',
    'scale deployment/NAME --replicas=4',
    '-n default scale deploy NAME --replicas=8',
    "set image deployment/NAME '*=nginx:1.28'",
    "set image deployment/NAME '*=nginx:oops'",
    'set resources deployment/NAME --requests=cpu=1500m --limits=cpu=2',
    'rollout undo deployment/NAME',
    'rollout pause deployment/NAME',
    'delete pods -l app=NAME --wait=false',
  ],
  services: ['set selector service NAME app=typo'],
  pods: ['delete pod NAME --wait=false', 'label pod NAME app=other --overwrite'],
  nodes: ['taint node NAME test=yes:NoExecute', 'taint node NAME test-', 'delete node NAME'],
  namespaces: ['run once --image=busybox --restart=Never -- false', 'run loop --image=busybox'],
};

/** Each line that changes something, after the pattern that it was made from. */
export const writes = (): (readonly [pattern: string, line: string])[] =>
  Object.entries(WRITES).flatMap(([resource, patterns]) =>
    patterns.flatMap((pattern) =>
      namesOf(resource).map((name) => [pattern, `kubectl ${pattern.replaceAll('NAME', name)}`] as const),
    ),
  );
