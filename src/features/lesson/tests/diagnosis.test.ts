import { expect, test } from 'vitest';
import { startCluster } from '../../../../tests/harness/random-cluster.ts';
import { statusOf } from '../../../../tests/harness/status.ts';
import { requestCauses } from '../../../app/guide/status/diagnosis/request-causes.ts';
import * as table from '../../../diagnosis/causes.ts';
import { course, findEntry } from '../page/course/catalog.ts';

test('every cause that the status names has a lesson in the course', () => {
  const { podCauses, workloadCauses, nodeCauses, outageCauses } = table;
  const all = [podCauses, workloadCauses, nodeCauses, outageCauses, requestCauses, table.certificateCauses].flat();
  expect(all.filter(({ lesson }) => !course.some(({ id }) => id === lesson))).toEqual([]);
});

test.each([
  ['pending', ['image']],
  ['wrong-image', []],
])("on the cluster of %s, the status names %j, because it doesn't give away a challenge", async (id, causes) => {
  const cluster = await startCluster(undefined, findEntry(id)!.seed);
  await cluster.kubectl('run broken --image=nginx:no-such-tag');
  await cluster.wait(10);
  expect((await statusOf(cluster.store)).problems.map(({ cause }) => cause)).toEqual(causes);
  cluster.close();
});
