import { screen, waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import { close, press, SECRET_LINE, show, type Exports } from '../../../../tests/harness/exports.tsx';
import type { Tab } from '../../../../tests/harness/tab.ts';
import { stormOf } from '../logic/draw.ts';
import { StormResult } from '../page/StormResult.tsx';

/** Copies the result of a player who created a Secret. The link doesn't depend on the score, so one minute will do. */
async function copyResult({ store, until }: Tab): Promise<void> {
  const session = stormOf('2026-12-22', [`kubectl ${SECRET_LINE}`]);
  store.session.start({ ...session, playheadUs: session.playheadUs + 5_000_000 }, { paused: true });
  await until(() => store.playback.getState().seed === session.seed && !!store.world.object('secrets/default/db'));
  const minutes = [{ answered: 60, failed: 0, pods: 2, millicores: 600, machines: 3 }];
  await show(<StormResult minutes={minutes} onLesson={close} onClose={close} />);
  const copy = { name: 'Copy the result' };
  await waitFor(() => expect(screen.getByRole('button', copy)).toBeEnabled());
  await press(copy.name);
}

export const exported: Exports = {
  'page/StormResult.tsx': {
    result: { is: /^Kubeglass · storm 2026-12-22\n.* coins\nhttp[^#]*#storm=2026-12-22$/, make: copyResult },
  },
};
