import { expect, test } from 'vitest';
import { threeTier } from '../../../../tests/harness/three-tier.ts';
import '../../../session/preload.ts';
import { importedSession } from '../../import/tests/imported-session.ts';
import { planDrill } from '../logic/answer.ts';

test("a drill of a running app tests its workloads, but not the import's DNS and ingress controller", () => {
  const { workloads, notTested } = planDrill(importedSession(threeTier(), { runsApp: true }));
  expect(Object.keys(workloads).map((id) => id.split('/')[2])).toEqual(['api', 'db', 'redis', 'web']);
  expect(notTested).toEqual([]);
});
