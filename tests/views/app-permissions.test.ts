import { afterAll, expect, test } from 'vitest';
import { changeLanguage, loadTexts } from '../../src/app/i18n/index.ts';
import { permissionsFigure } from '../../src/app/views/app/draw-permissions.ts';
import { appFacts } from '../../src/app/views/app/facts.ts';
import { permissionsOf } from '../../src/app/views/app/permissions.ts';
import { appViewTexts } from '../../src/app/views/app/text/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { workers } from '../../src/protocol/index.ts';
import { fitAndOpen } from '../harness/fit-and-open.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await Promise.all([loadTexts(), appViewTexts.load()]);
const cluster = await startCluster(workers({ count: 1 }));
afterAll(() => cluster.close());
for (const line of [
  'namespace a',
  'namespace b',
  'role reader -n a --verb=get,list --resource=pods,configmaps',
  'role key -n a --verb=get --resource=secrets --resource-name=key',
])
  await cluster.kubectl(`kubectl create ${line}`);

test.for([
  ['rolebinding x -n a --role=missing --user=jun', ['jun, pods in a: Denied.']],
  [
    'rolebinding x -n a --role=reader --user=jun',
    ['jun, configmaps in a: get, list.', 'jun, pods/log in a: Denied.', 'jun, pods in b: Denied.'],
  ],
  ['rolebinding x -n a --role=key --user=jun', ['jun, secrets in a: by name: get.']],
  ['rolebinding x -n a --role=reader --group=system:authenticated', ['jun, pods in a: get, list.']],
  ['rolebinding x -n a --role=reader --serviceaccount=b:ci', ['ci, pods in a: get, list.', 'jun, pods in a: Denied.']],
  ['rolebinding x -n a --clusterrole=edit --user=jun', ['jun, secrets in a: Read and write.']],
  [
    'clusterrolebinding x --clusterrole=view --user=jun',
    ['jun, deployments in b: get, list, watch.', 'jun, secrets in b: Denied.'],
  ],
] as const)('the grid after kubectl create %s', async ([line, expected]) => {
  await cluster.kubectl('kubectl delete rolebinding,clusterrolebinding x -n a --ignore-not-found');
  await cluster.kubectl(`kubectl create ${line}`);
  const snapshot = { ...snapshotOf(cluster.store), shown: ['user/jun'] };
  const { sentences } = fitAndOpen(permissionsFigure(permissionsOf(snapshot, appFacts(snapshot)!)));
  expect(sentences).toEqual(expect.arrayContaining([...expected]));
});
