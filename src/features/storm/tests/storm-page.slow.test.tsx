import { test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { alertWith } from '../../../../tests/harness/app/select.ts';
import { shows } from '../../../../tests/harness/app/find.ts';
import { linkTo } from '../../../../scripts/session-link.mjs';
import { stormOf } from '../logic/draw.ts';

test("a link with fewer failures than its day's storm is refused, and the shop opens instead", async () => {
  const session = stormOf('2026-12-22');
  const topology = { ...session.topology, storm: { ...session.topology.storm!, events: [] } };
  await openApp({ first: true, hash: linkTo({ ...session, topology }) });
  await alertWith("its nodes or failures don't match that day's storm");
  await shows('What happens when a server dies?');
});

test("a link to a day that doesn't exist says so", async () => {
  await openApp({ hash: '#storm=2026-13-45' });
  await alertWith("“2026-13-45” isn't a valid date");
});
