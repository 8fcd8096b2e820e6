import { screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { click, find, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { terminalShows, terminalText } from '../../../../tests/harness/app/terminal.ts';
import { store } from '../../../app/state/index.ts';
import { lessonLink } from '../page/editor/link.ts';
import example from './graded-example.md?raw';
import { askedDeployment, enter, finish, taskShows } from './graded-page.ts';

const exam = example.replace('graded:\n', 'graded:\n  exam: true\n  passPercent: 66\n');
const hash = lessonLink({ source: exam, translation: '' });

const rowOf = (name: string): string => screen.getByRole('rowheader', { name }).closest('tr')!.textContent;

test("the browser's Back button asks before it leaves an exam, and Forward returns to the attempt", async () => {
  const app = await openApp();
  location.hash = hash;
  await press('Start');
  const { name } = await askedDeployment();
  await app.go('back');
  await shows('Leave this attempt?');
  await app.go('back');
  expect(screen.queryByRole('dialog')).toBeNull();
  await app.go('back');
  await press('Leave', await find('dialog', 'Leave this attempt?'));
  await region('Stage');
  await app.go('forward');
  expect((await askedDeployment()).name).toBe(name);
});

test('an exam survives a reload and another link, is scored by domain, and can be reviewed and practiced', async () => {
  const app = await openApp({ hash });
  await shows('3 tasks · 10 points · 30 minutes · 66% to pass');
  await press('Start');
  const { name, create } = await askedDeployment();
  expect(screen.queryByLabelText('Stage')).toBeNull();
  expect(await region('Task')).not.toHaveTextContent(/Check|Hint|model answer|All replicas/);
  await enter(app, create);

  await press('2. Repair a Service');
  await taskShows("doesn't answer");
  await enter(app, 'kubectl get deployments');
  await terminalShows(/^web /m);
  expect(terminalText()).not.toContain(name);
  await press('3. Who replaces a pod?');
  await click('radio', 'The ReplicaSet controller');
  await press('1. Create a Deployment');
  await terminalShows(/created/);

  const closedAtMs = Date.now();
  app.close();
  vi.setSystemTime(closedAtMs + 10 * 60_000);
  await app.load('');
  expect(await askedDeployment()).toEqual({ name, create });
  await terminalShows(/created/);
  expect(await find('timer', 'Time left')).toHaveTextContent(/^(20:00|19:5\d)$/);

  location.hash = '#lesson=pod-dies';
  await shows('Leave this attempt?');
  await press('Keep working');
  expect(location.hash).toBe('');
  await finish();
  await shows('30% · 3 of 10 points');
  await shows('Not passed');
  expect([rowOf('Workloads'), rowOf('Networking')]).toEqual(['Workloads42%3 of 7', 'Networking0%0 of 3']);

  await press('1. Create a Deployment');
  const review = await region('Task review');
  await shows(/2 of 6 points.*printenv MODE.*Model answer.*MODE=live.*rolling update.*Lesson to revisit/s, review);
  await shows(/printenv MODE.*cluster after the work.*replicas/s, review);
  expect(store().settings.getState().drawerOpen).toBe(false);
  await find('group', `Deployment ${name}`, await region('Stage'));
  screen.getAllByRole('button', { name: 'Watch the test' })[0]!.click();
  await app.wait(500);
  await shows('The stage shows the test', review);
  await press(/End of the work/, review);
  await shows('cluster after the work', review);
  await find('group', `Deployment ${name}`, await region('Stage'));
  await click('button', 'Next task', review);
  await shows('listens on port 80');
  screen.getByText('Back to the result').click();
  await shows('30% · 3 of 10 points');

  screen.getAllByRole('button', { name: 'Practice' })[1]!.click();
  await taskShows("doesn't answer");
  expect(screen.queryByRole('timer')).toBeNull();
  await region('Stage');
  await enter(app, `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`);
  await press('Check');
  await shows('3 of 3 points');
  await press('Leave');
  await shows('30% · 3 of 10 points');
  location.hash = '#lesson=pod-dies';
  await region('Lesson');
});

test("the review has a task's time, view, diagnosis and saved files, but not its setup", async () => {
  const app = await openApp({ hash });
  await press('Start');
  await askedDeployment();
  vi.setSystemTime(Date.now() + 120_000);
  await press('Next task');
  await taskShows("doesn't answer");
  await enter(app, 'kubectl get service web -o yaml > web.yaml');
  vi.setSystemTime(Date.now() + 300_000);
  await finish();
  await shows('0% · 0 of 10 points');
  expect(rowOf('1. Create a Deployment')).toMatch(/2\smin.*Skipped/);
  expect(rowOf('2. Repair a Service')).toMatch(/5\smin.*0 of 3/);

  await press('2. Repair a Service');
  const review = await region('Task review');
  await shows(/Time spent: 5\smin.*TargetPort: +8080\/TCP.*~\/web.yaml.*kind: Service.*Model answer/s, review);
  expect(store().view.getState()).toEqual({ name: 'network', subject: 'service/web' });
  const commands = store()
    .marks.about('')
    .filter(({ kind }) => kind === 'command');
  expect(JSON.stringify([commands, store().playback.getState().bookmarks])).not.toContain('create');
  await press('Compare side by side');
  const dialog = await screen.findByRole('dialog');
  await shows(/targetPort: 8080.*kubectl patch/s, dialog);
  await press('Close', dialog);
  await click('button', 'Previous task', review);
  await shows('Skipped · 0 of 6 points');
  expect(store().view.getState().name).toBe('cluster');
});

test('a reset can be undone, leaving keeps the attempt, and the time limit ends it', async () => {
  const app = await openApp({ hash });
  await press('Start');
  await enter(app, (await askedDeployment()).create);
  await press('Reset the cluster');
  await app.wait(100);
  await taskShows('Create a Deployment');
  expect(terminalText()).not.toContain('created');
  await press('Undo');
  await terminalShows(/created/);

  await press('Leave');
  await press('Leave', await screen.findByRole('dialog'));
  await region('Stage');
  await press('Go back');
  await terminalShows(/created/);
  vi.setSystemTime(Date.now() + 30 * 60_000);
  await shows('The time is up.');
  await shows('20% · 2 of 10 points');
});
