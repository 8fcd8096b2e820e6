import { fireEvent } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openApp, type App } from '../../../../tests/harness/app.tsx';
import { card } from '../../../../tests/harness/app/select.ts';
import { find } from '../../../../tests/harness/app/find.ts';
import { store } from '../../state/index.ts';

interface Point {
  readonly clientX: number;
  readonly clientY: number;
  readonly pointerType?: string;
}

/** jsdom has no layout, so the tray is given a place at the bottom of the window. */
const TRAY = new DOMRect(500, 800, 400, 80);
const IN_TRAY: Point = { clientX: 700, clientY: 840 };
const above = (pixels: number): Point => ({ clientX: IN_TRAY.clientX, clientY: IN_TRAY.clientY - pixels });

async function openStage(...options: Parameters<typeof openApp>): Promise<App> {
  const app = await openApp(...options);
  const spy = vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: Element) {
    return this.matches('.tray') ? TRAY : new DOMRect(0, 0, innerWidth, innerHeight);
  });
  onTestFinished(() => spy.mockRestore());
  return app;
}

function send(element: Element, phase: 'down' | 'move' | 'up', at: Point): void {
  fireEvent(
    element,
    new PointerEvent(`pointer${phase}`, { bubbles: true, isPrimary: true, pointerType: 'mouse', ...at }),
  );
}

/** Presses an element and moves the pointer. Returns a function that releases it. */
function pull(element: Element, from: Point, to: Point): () => void {
  send(element, 'down', from);
  send(element, 'move', { ...from, clientX: from.clientX + 7 });
  send(element, 'move', to);
  return () => send(element, 'up', to);
}

const node = (name: string): HTMLElement => document.querySelector(`[role=group][aria-label="${name}"]`)!;
const tray = (): HTMLElement | null => document.querySelector('[aria-label="Power-off tray"]');

/** The faults that have reached the simulation. */
async function faults(app: App): Promise<string[]> {
  await app.wait(200);
  return store().session.file.commands.flatMap(({ command }) =>
    command.type === 'fault' ? [`${command.fault} ${String(command.target)}`] : [],
  );
}

test('dragging a node into the tray powers it off, and dragging it out powers it on', async () => {
  const app = await openStage();
  expect(tray()).toBeNull();
  // The drag is too short to count anywhere but in the tray.
  const release = pull(node('node-2'), above(80), IN_TRAY);
  expect(tray()).toHaveClass('tray--over');
  expect(await faults(app)).toEqual([]);
  release();
  expect(await faults(app)).toEqual(['power-off node-2']);

  pull(await find('group', 'node-2 (powered off)', tray()!), IN_TRAY, above(300))();
  expect(await faults(app)).toEqual(['power-off node-2', 'power-on node-2']);
  expect(tray()).toBeNull();
});

test.each([
  ['empty', 'control-plane'],
  ['minikube', 'minikube'],
  ['ha', 'control-plane-2'],
])('in %s, dragging the header of the control plane powers off %s', async (preset, name) => {
  const app = await openStage({ hash: `#start=${preset}` });
  const header = document.querySelector('.control-plane__header .control-plane__title') ?? (await card(name));
  pull(header, above(500), IN_TRAY)();
  expect(await faults(app)).toEqual([`power-off ${name}`]);
  pull(await find('group', `${name} (powered off)`, tray()!), IN_TRAY, above(300))();
  expect(await faults(app)).toEqual([`power-off ${name}`, `power-on ${name}`]);
});

test('outside the tray, a short drag changes nothing and a long one powers the node off', async () => {
  const app = await openStage();
  const release = pull(node('node-1'), above(500), above(450));
  expect(tray()).not.toHaveClass('tray--over');
  release();
  expect(await faults(app)).toEqual([]);
  expect(tray()).toBeNull();

  pull(node('node-1'), above(500), above(200))();
  expect(await faults(app)).toEqual(['power-off node-1']);
});

test('dragging an external etcd member to the tray powers its machine off, and a short drag changes nothing', async () => {
  const app = await openStage({ hash: '#start=ha' });
  const member = await card('etcd-2');
  pull(member, above(500), above(480))();
  expect(await faults(app)).toEqual([]);
  const release = pull(member, above(500), IN_TRAY);
  expect(tray()).toHaveTextContent('Drop here to power off');
  release();
  expect(await faults(app)).toEqual(['power-off etcd-2']);
  await find('group', 'etcd-2 (powered off)', tray()!);
});

test("a held node's wire follows it, and snaps when it's released", async () => {
  const app = await openStage();
  const wire = document.querySelector('[data-wire="node-2"]')!;
  const numbersIn = (text: string): number[] => text.match(/-?[\d.]+/g)!.map(Number);
  const top = (): number => numbersIn(node('node-2').style.transform)[1]!;
  const home = top();
  const release = pull(node('node-2'), above(400), above(600));
  expect(top()).toBeLessThan(home);
  expect(numbersIn(wire.firstElementChild!.getAttribute('d')!).at(-1)).toBeCloseTo(top());
  expect(wire).toHaveClass('wire--taut');
  release();
  await app.wait(200);
  expect(wire).toHaveClass('wire--off');
});

test('a node that is put back where it was stays on', async () => {
  const app = await openStage();
  const card = node('node-3');
  pull(card, above(500), IN_TRAY);
  send(card, 'move', above(500));
  send(card, 'up', above(500));
  expect(await faults(app)).toEqual([]);
});

test('Escape cancels a drag into the tray, but not the next drag', async () => {
  const app = await openStage();
  const release = pull(node('node-3'), above(500), IN_TRAY);
  await app.user.keyboard('{Escape}');
  expect(tray()).toBeNull();
  release();
  expect(await faults(app)).toEqual([]);

  pull(node('node-3'), above(500), IN_TRAY)();
  expect(await faults(app)).toEqual(['power-off node-3']);
});

test('a node stays off if it is dropped inside the tray, or if its drag is canceled', async () => {
  const app = await openStage();
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  const off = await card('node-2 (powered off)');
  pull(off, IN_TRAY, above(20))();
  for (const cancel of [() => app.user.keyboard('{Escape}'), () => fireEvent.pointerCancel(off)]) {
    const release = pull(off, IN_TRAY, above(300));
    await cancel();
    release();
  }
  expect(await faults(app)).toEqual(['power-off node-2']);
});

const daemon = (id: string): HTMLElement => document.querySelector(`.daemon[data-target="actor ${id}"]`)!;
const byFinger = { ...above(500), pointerType: 'touch' };

test('a component comes out by a drag or with P, and goes back from its place or from the tray', async () => {
  const app = await openStage();
  pull(node('etcd'), above(500), above(480))();
  expect(await faults(app)).toEqual([]);
  const names = ['kube-scheduler', 'kube-controller-manager', 'kube-apiserver', 'etcd'];
  for (const name of names.slice(1)) pull(node(name), byFinger, IN_TRAY)();
  fireEvent.keyDown(node('kube-scheduler'), { key: 'p', code: 'KeyP' });
  expect((await faults(app)).sort()).toEqual(names.map((name) => `stop control-plane/${name}`).sort());
  pull(await card('kube-controller-manager (stopped)'), IN_TRAY, above(300))();
  pull(node('etcd'), above(500), above(480))();
  expect((await faults(app)).slice(4)).toEqual([
    'start control-plane/kube-controller-manager',
    'start control-plane/etcd',
  ]);
});

test('a mouse takes a daemon, and a finger takes its node unless the daemon is selected', async () => {
  const app = await openStage();
  pull(daemon('node-1/containerd'), above(500), IN_TRAY)();
  fireEvent.click(node('node-1'));
  expect(store().selection.getState().selected).toBeNull();
  pull(daemon('node-2/kubelet'), byFinger, IN_TRAY)();
  fireEvent.click(daemon('node-3/kubelet'));
  pull(daemon('node-3/kubelet'), byFinger, IN_TRAY)();
  expect(await faults(app)).toEqual(['stop node-1/containerd', 'power-off node-2', 'stop node-3/kubelet']);
});

test('the node that the opening asks for comes out by its pod, and then the tray offers to power it on', async () => {
  const app = await openStage({ first: true, hash: '' });
  pull(await find('button', /^shop-/, await card('node-2')), above(500), IN_TRAY)();
  expect(await faults(app)).toEqual(['power-off node-2']);
  const release = pull(node('node-2'), above(500), above(550));
  expect(tray()).toHaveTextContent('Release to power on');
  release();
  expect(await faults(app)).toEqual(['power-off node-2', 'power-on node-2']);
});
