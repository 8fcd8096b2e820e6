import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { openApp } from '../../../../tests/harness/app.tsx';
import { loadTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { createServerFeed } from '../../../app/state/activities/server-feed.ts';
import { classroomTexts } from '../text/index.ts';
import { ClassDialog } from '../page/ClassDialog.tsx';
import type { TeacherView } from '../page/JoinCode.tsx';
import { followHiddenNames, HideNames } from '../page/wall/names.tsx';
import { Wall } from '../page/wall/Wall.tsx';
import { namesPattern, withoutNames } from '../page/wall/without-names.ts';
import { readWork } from '../page/wall/work.ts';

const WEB = 'create deployment web --image=nginx --replicas=2';
const idOf = (name: string): string => `student-${name.toLowerCase()}`;
const tiles = () => within(screen.getByRole('list', { name: 'Students' })).getAllByRole('button');
const press = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));

/** Runs each student's kubectl commands in their namespace. */
async function startClass(lines: Record<string, string[]>) {
  const app = await openApp({ hash: '#start=live-shop@1.37' });
  await Promise.all([loadTexts(), classroomTexts.load()]);
  const all = Object.entries(lines).flatMap(([name, own]) =>
    [`create namespace ${idOf(name)}`, ...own].map((line) => ({
      student: idOf(name),
      text: `-n ${idOf(name)} ${line}`,
    })),
  );
  for (const { text } of all) await app.command({ type: 'kubectl', line: text });
  const view: TeacherView = {
    role: 'teacher',
    code: 'PM3937',
    returns: [],
    students: Object.entries(lines).map(([name, own]) => ({
      id: idOf(name),
      name,
      connected: true,
      actions: own.length,
    })),
    actions: all.map((action, seq) => ({ ...action, seq, atUs: 0, via: 'page' })),
  };
  return { app, view };
}

followHiddenNames(createServerFeed());

function show(view: TeacherView) {
  const { options, session } = store();
  const isServed = vi.spyOn(session, 'isServed', 'get').mockReturnValue(true);
  Object.assign(options, { feed: createStore()(() => ({})) });
  onTestFinished(() => void Object.assign(options, { feed: undefined }));
  const onClose = vi.fn<() => void>();
  return { isServed, onClose, ...render(<ClassDialog view={view} onClose={onClose} />) };
}

test('each tile says why its student is stuck, but only about the present of the shared cluster', async () => {
  const { app, view } = await startClass({
    Fay: [],
    Bo: ['create deployment web --image=nginx:nope'],
    Cy: ['create deployment web --image=busybox -- false'],
    Di: ['create quota pods --hard=pods=1', WEB],
    Ed: [WEB, 'create service clusterip wep --tcp=80'],
    Ada: [WEB],
  });
  expect(readWork(store(), 'en').get('student-ada')).toMatchObject({ troubles: [], isWaiting: true });
  await app.advanceBy(60_000);
  act(() => store().world.filter.set('student-ada'));
  const { isServed } = show(view);
  await screen.findByText("1 is fine, 4 are stuck, 1 hasn't started");
  expect(tiles().map(({ textContent }) => textContent.replace(/\s+/g, ' '))).toEqual([
    'Ada Fine 2/2 Ready',
    expect.stringMatching(/^Bo Stuck (ImagePullBackOff|ErrImagePull)$/),
    'Cy Stuck CrashLoopBackOff',
    'Di Stuck Over quota',
    'Ed Stuck No endpoints',
    "Fay Idle Hasn't started",
  ]);
  press(/^Bo Stuck/);
  expect(screen.getByRole('group', { name: 'Status' })).toHaveTextContent('nginx:nope');
  expect(screen.getByRole('group', { name: 'Status' })).not.toHaveTextContent(/filter|namespace/);

  act(() => store().playback.setState({ playheadUs: 0 }));
  await screen.findByText(/^You're viewing the past. Return to the present to see/);
  expect(screen.getByRole('dialog')).not.toHaveTextContent(/Fine|Stuck|Idle/);
  isServed.mockReturnValue(false);
  act(() => store().playback.setState({ playheadUs: null }));
  await screen.findByText(/^To see who is stuck, select/);
  expect(screen.getByRole('dialog')).not.toHaveTextContent(/Fine|Stuck|Idle|Show on the stage/);
});

test('hidden names appear nowhere, and the stage can show one student', async () => {
  const { app, view } = await startClass({ Zoe: ['create deployment zoe-web --image=nginx:nope'], Quinn: [] });
  await app.advanceBy(30_000);
  const { onClose } = show(view);
  await waitFor(() => press(/^Zoe Stuck/));
  press('Hide names');
  for (const name of ['Recent activity', /^Student \d+ Stuck/, 'Remove']) {
    press(name);
    // The mask is applied in a microtask, before the browser paints.
    await Promise.resolve();
    for (const { innerHTML } of screen.getAllByRole('dialog')) expect(innerHTML).not.toMatch(/zoe|quinn/i);
  }
  press('Cancel');
  const numbers = tiles().map(({ textContent }) => Number(/\d+/.exec(textContent)));
  expect(numbers[0]).toBeLessThan(numbers[1]!);
  press('Show names');
  press('Show on the stage');
  expect(store().world.filter.namespace).toBe('student-zoe');
  expect(onClose).toHaveBeenCalledOnce();
});

test("the stage has Class view's numbers instead of hidden names, until they're shown again", async () => {
  const { app, view } = await startClass({ Zoe: [WEB], Quinnquinnquinnquinn: [WEB] });
  const { unmount } = show(view);
  press('Hide names');
  const aliases = tiles().map(({ textContent }) => `student-#${/\d+/.exec(textContent)![0]}`);
  unmount();
  await app.command({ type: 'kubectl', line: '-n student-zoe create service clusterip web --tcp=80' });
  await app.advanceBy(10_000);
  const stage = document.getElementById('stage')!;
  const shown = (): string => stage.innerHTML.replace(/ (?!title|aria-label|data-text)[\w-]+="[^"]*"/g, '');
  await waitFor(() => expect(shown()).not.toMatch(/zoe|quinn/i));
  for (const alias of aliases) expect(shown()).toContain(`${alias}/web`);
  render(<HideNames />);
  press('Show names');
  expect(shown()).toContain('student-zoe/web');
  expect(shown()).not.toContain('student-#');
});

test.each([30, 32, 36, 40])('%i tiles take five rows, which fit on a 720p projector', async (count) => {
  await Promise.all([loadTexts(), classroomTexts.load()]);
  const { container } = render(
    <Wall>
      {Array.from({ length: count }, (_, key) => (
        <li key={key} />
      ))}
    </Wall>,
  );
  const columns = Number(container.querySelector('ul')!.style.getPropertyValue('--columns'));
  expect(Math.ceil(count / columns)).toBe(5);
});

test("a failed node doesn't hide a student's own mistake", async () => {
  const { app, view } = await startClass({ Ada: [WEB], Ed: [WEB, 'create service clusterip wep --tcp=80'] });
  await app.advanceBy(20_000);
  for (const target of ['node-1', 'node-2']) await app.command({ type: 'fault', fault: 'power-off', target });
  await app.advanceBy(1000);
  show(view);
  await screen.findByRole('button', { name: 'Ada Waiting Node failure' });
  expect(tiles()[1]).toHaveTextContent('Ed Stuck No endpoints');
});

test("a stuck student's explanation hides a password that it quotes", async () => {
  const { app, view } = await startClass({ Ed: ['run client --image=mysql:8 --command -- "mysql -uroot -phunter2"'] });
  await app.advanceBy(90_000);
  show(view);
  await waitFor(() => press(/^Ed Stuck/));
  const status = screen.getByRole('group', { name: 'Status' });
  expect(status).toHaveTextContent('mysql -uroot -p•••');
  expect(status).not.toHaveTextContent('hunter2');
});

test('the QR code stays while students join', async () => {
  const { view } = await startClass({ Ada: [] });
  const { rerender, onClose } = show({ ...view, students: [] });
  rerender(<ClassDialog view={view} onClose={onClose} />);
  expect(screen.getByRole('dialog')).toHaveTextContent('Scan the QR code');
  press('QR code');
  expect(screen.getByRole('dialog')).not.toHaveTextContent('Scan the QR code');
  expect(screen.getByRole('dialog')).toHaveTextContent(`Join code PM3937 ${location.origin}`);
});

test.each([
  ['José Li', 'run jose-web joseli2 --list', 'run •••-web •••2 --list'],
  ['김민준', 'echo 김민준; curl web.student-ada-2.svc', 'echo •••; curl web.student-•••.svc'],
])("%s's commands are masked", (name, text, masked) => expect(withoutNames(text, name)).toBe(masked));

test.each([
  ['pod/jose-web and li-2, by José Li', 'pod/•-web and •-2, by •'],
  ['kubectl logs will -n student-will-o-neil', 'kubectl logs • -n •'],
  ["Will O'Neil will list the willow's pods", "• will list the willow's pods"],
  ['deployment.apps/will created', 'deployment.apps/• created'],
  ['김민준님의 파드', '•님의 파드'],
  ['Student 7 has 1 pod', 'Student 7 has 1 pod'],
])('names are found in %s', (text, masked) =>
  expect(text.replace(namesPattern(['José Li', "Will O'Neil", '김민준', 'Student 1', '1']), '•')).toBe(masked),
);

test('a tile names the Service that a pod waits for, and not the waiting pod', async () => {
  const patch = `{"spec":{"template":{"spec":{"initContainers":[{"name":"wait","image":"busybox","command":["sh","-c","until nc -z web 80; do sleep 2; done"]}]}}}}`;
  const waiting = ['create deployment app --image=nginx --replicas=0', `patch deployment app -p '${patch}'`];
  const { app } = await startClass({
    Ada: [WEB, 'expose deployment web --port=80 --target-port=81', ...waiting, 'scale deployment app --replicas=1'],
  });
  await app.advanceBy(150_000);
  expect(readWork(store(), 'en').get('student-ada')!.troubles).toMatchObject([{ label: 'Wrong targetPort' }]);
});
