import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { findEarlier } from '../harness/app/offers.ts';
import { playRandomly, playScript } from '../play/play.ts';
import { readScreen } from '../play/screen.ts';

test('the page says nothing false in random play', () => playRandomly(1_002, 12));

test('the guide and the users agree on the share that fails after two outages and an experiment', async () => {
  await playScript(`
    fault stop control-plane/etcd
    press Try: A dead node is noticed
    wait 45
    fault stop control-plane/kube-apiserver
    fault start control-plane/etcd
    fault start control-plane/kube-apiserver
    wait 2
    wait 2
    wait 5
  `);
  const { guide, stage } = readScreen();
  expect(guide).toContain('1 in 2 requests');
  expect(stage).toContain('1 in 2 fails');
});

test("the users' earlier failures are those of the action that the guide lists", async () => {
  await playScript(`
    fault power-off node-2
    wait 120
    wait 120
    wait 120
    fault power-off node-3
    wait 120
    wait 120
    wait 120
  `);
  const earlier = await findEarlier('You powered off node-2');
  const redBars = () => document.querySelector('.users__failed')!.getAttribute('d');
  const last = redBars();
  fireEvent.click(earlier);
  expect(new Set(['', last, redBars()]).size).toBe(3);
});

test("a write that etcd can't store isn't said to be on its way for long", async () => {
  await playScript(`
    fault stop control-plane/etcd
    press Show the cluster's status
    type kubectl scale deployment/shop --replicas=4
    wait 2
  `);
  expect(screen.getByLabelText('Caption')).toHaveTextContent("Changes can't be stored in etcd.");
});

test('the tester acts on a slow host, cancels, and loses its storage', async () => {
  await playScript(`
    fault power-off node-2
    wait 45
    slowly undo
    fault power-off node-1
    press Cancel
    slowly undo
    type kubectl scale deployment/shop --replicas=4
    finish the replay
    reload without storage
    break storage
    fault power-off node-3
    reload
  `);
  expect(store().world.poweredOff.keys('')).toEqual(['node-3']);
});

test("the tester selects the items of the guide's ⋯ menu", async () => {
  await playScript(`
    fault power-off node-2
    wait 10
    fault power-on node-2
    wait 45
    open Other actions
    select Earlier results
    select You powered off node-2
  `);
  expect(readScreen().guide).toContain('Back to the latest action');
});
