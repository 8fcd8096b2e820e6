import { expect, test } from 'vitest';
import type { Observation } from '../../../simulation/cluster/observe/observer.ts';
import { redactObservation, withProjectableCommands } from './redact.ts';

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

test("an action's command loses its values, for a viewer without the token and for a class", () => {
  const after = { steps: [], line: 'kubectl create secret generic db --from-literal=password=made-up' };
  const frame = {
    changes: [{ table: 'actions', key: '1', after }],
    messages: [],
    marks: [],
    bookmarks: [],
    output: [],
  };
  const lines = [redactObservation, withProjectableCommands].map(
    (hide) => hide(frame as unknown as Observation).changes[0]!.after,
  );
  expect(lines).toMatchObject([
    { line: 'kubectl create …' },
    { line: 'kubectl create secret generic db --from-literal=password=•••' },
  ]);
});
