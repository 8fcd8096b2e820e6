import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { comparedFailure } from '../../../app/state/queries/comparable.ts';
import { PlatformComparison } from '../../../app/views/platforms/PlatformComparison.tsx';
import type { LoggedCommand, SessionFile } from '../../../protocol/index.ts';
import { stormOf } from '../logic/draw.ts';

const S = 1_000_000;
const storm = stormOf('2026-12-22');

async function open(session: SessionFile, playheadUs: number) {
  const { store, until } = await openStore();
  store.session.start({ ...session, playheadUs }, { paused: true });
  await until(() => store.playback.getState().nowUs >= playheadUs && store.world.ownPods.count('') > 0);
  return store;
}

test("the comparison isn't offered when the failure overloads the other pods", async () => {
  const { storm: _, ...topology } = storm.topology;
  const commands: LoggedCommand[] = [
    ...storm.commands,
    { atUs: 50 * S, command: { type: 'traffic', service: 'shop', requestsPerSecond: 26 } },
    { atUs: 80 * S, command: { type: 'fault', fault: 'power-off', target: 'node-2' } },
  ];
  expect(comparedFailure(await open({ ...storm, topology, commands }, 230 * S))).toBe('overloaded');
});

test('in a storm, the open comparison says why it shows nothing, and offers no power button', async () => {
  await open(storm, 50 * S);
  render(<PlatformComparison onClose={() => {}} />);
  expect(screen.getByRole('status')).toHaveTextContent('A storm has several failures');
  expect(screen.getAllByRole('button').map((button) => button.textContent)).toEqual(['Back to the stage']);
});
