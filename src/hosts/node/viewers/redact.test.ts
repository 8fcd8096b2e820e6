import { expect, test } from 'vitest';
import type { Observation } from '../../../simulation/cluster/observe/observer.ts';
import { redactObservation } from './redact.ts';

test("a broken setting, which quotes a machine's file, is left out", () => {
  const after = {
    component: 'kubelet',
    inspection: null,
    host: { hasConfig: true, brokenSetting: { value: 'private' } },
  };
  const frame = { changes: [{ table: 'actors', after }], messages: [], marks: [], bookmarks: [], output: [] };
  expect(redactObservation(frame as unknown as Observation).changes[0]!.after).toEqual({
    ...after,
    host: { hasConfig: true },
  });
});
