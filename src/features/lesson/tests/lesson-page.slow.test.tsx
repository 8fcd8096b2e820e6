import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { navigate } from '../../../app/state/index.ts';
import { openApp, type App } from '../../../../tests/harness/app.tsx';
import { select } from '../../../../tests/harness/app/select.ts';
import { click, find, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { offer, offers } from '../../../../tests/harness/app/offers.ts';
import { isPast, store } from '../../../app/state/index.ts';
import { loadedLesson } from '../page/course/load.ts';
import example from './example.md?raw';
import { answerInLesson, clickInLesson, lesson, lessonShows, pressInLesson, says, skipTo } from './lesson-page.ts';

/** Starts the lesson about a node failure from the course, predicts wrongly, and powers the node off. */
async function powerOffNode(): Promise<App> {
  const app = await openApp({ first: true, hash: '' });
  await click('tab', 'Learn');
  await press(/^When a node fails/, await region('Course'));
  await clickInLesson('radio', 'Immediately');
  await pressInLesson('Check');
  await says('Power off node-2');
  await pressInLesson('Power off: node-2');
  await skipTo('The heartbeats stop');
  return app;
}

test('a wrong prediction is refuted, Back shows the earlier step, and Undo returns to the task', async () => {
  await powerOffNode();
  await pressInLesson('Next');
  await skipTo('node-2 is marked NotReady');
  await pressInLesson('Back');
  await says('The heartbeats stop');
  await lessonShows('The picture shows the cluster as it was at this step. Next takes you back toward step 4.');
  expect(isPast(store().playback.getState())).toBe(true);
  await pressInLesson('Next');
  await says('node-2 is marked NotReady');
  expect(isPast(store().playback.getState())).toBe(false);
  await pressInLesson('Next');
  await says('The pod may stay');
  await pressInLesson('Next');
  await answerInLesson('The Service avoids the pod');
  await pressInLesson('Next');
  await skipTo('the pod is replaced');
  await lessonShows('You predicted: Immediately');

  await press(/^Undo/);
  await says('Power off node-2');
});

test('a learner who prevents what the lesson waits for gets a diagnosis and a way back', async () => {
  const app = await powerOffNode();
  await app.command({ type: 'fault', fault: 'power-on', target: 'node-2' });
  await pressInLesson('Next');
  await says("The lesson can't continue yet");
  await lessonShows(/has power again/);
  await pressInLesson('Rewind to the start of this step');
  await says('The heartbeats stop');
  await pressInLesson('Next');
  await skipTo('node-2 is marked NotReady');
});

test('pressing Next while a message is still in transit continues the lesson', async () => {
  const app = await openApp({ first: true, hash: '#lesson=the-house' });
  await says('A cluster has two parts');
  await pressInLesson('Next');
  await app.user.click(await select('[aria-label=Lesson] [type=radio]'));
  await pressInLesson('Check');
  await pressInLesson('Run');
  for (const title of ['API server receives', 'etcd stores', 'creates a pod', 'scheduler picks', 'node starts']) {
    await says(title);
    if (title === 'creates a pod') await answerInLesson('From the API server');
    if (title === 'scheduler picks') await answerInLesson('etcd');
    await pressInLesson('Next');
  }
  await says('What if you scale back down?');
});

test('a step opens the comparison, offers it again once it is closed, and closes it when the lesson is left', async () => {
  await openApp({ first: true, hash: '#lesson=push-once' });
  const name = 'The same shop, three ways';
  await says('Which shops will drop requests?');
  await press('Back to the stage', await region(name));
  await pressInLesson('Open the comparison');
  await region(name);
  expect(within(lesson()).queryByRole('button', { name: 'Open the comparison' })).toBeNull();
  await pressInLesson('Leave the lesson');
  await region('Stage');
});

test("a challenge accepts a real fix that isn't its solution, but not a fake one, and a missed question comes back", async () => {
  const app = await openApp({ hash: '#lesson=lost-label' });
  await lessonShows('Open the terminal');
  expect(within(await region('Stage')).queryByRole('tab', { name: 'Network' })).toBeNull();
  await app.command({ type: 'speed', speed: 10 });
  await app.command({ type: 'kubectl', line: 'kubectl run extra --image=nginx:1.27 --labels=app=store' });
  const statuses = () => within(lesson()).getAllByRole('status');
  await waitFor(() =>
    expect(statuses().map((one) => one.textContent)).toContainEqual(
      expect.stringMatching(/both pods of the Deployment/),
    ),
  );
  await app.command({ type: 'kubectl', line: `kubectl patch service shop -p '{"spec":{"selector":{"app":"shop"}}}'` });
  await says('Solved');
  await pressInLesson('Next');
  await says('Why did the requests fail?');
  await find('tab', 'Network');
  expect(lesson()).not.toHaveTextContent('Show what was wrong');

  const { choices } = loadedLesson('lost-label')!.steps[store().lesson.getState().step]!;
  const [right, wrong] = [true, false].map((is) => choices!.findIndex(({ correct = false }) => correct === is));
  const answer = async (place: HTMLElement, index: number): Promise<void> => {
    await app.user.click((await within(place).findAllByRole('radio'))[index]!);
    await press('Check', place);
  };
  await answer(lesson(), wrong!);
  await lessonShows('Try another answer.');
  expect(within(lesson()).queryByRole('img', { name: 'Correct' })).toBeNull();
  await pressInLesson('Show what was wrong');
  expect(store().world.object('services/default/shop')!.object['spec'].selector).toEqual({ app: 'store' });
  expect(store().world.object('pods/default/extra')).toBeUndefined();
  await pressInLesson('Show the repaired cluster');
  expect(store().world.object('services/default/shop')!.object['spec'].selector).toEqual({ app: 'shop' });
  await answer(lesson(), right!);
  await find('img', 'Correct', lesson());

  await pressInLesson('Leave the lesson');
  await click('tab', 'Learn');
  await press(/^Review Retry something/, await region('Course'));
  const review = await region('Review');
  await shows('Why did the requests fail?', review);
  await answer(review, right!);
  await press('Done', review);
  expect(await region('Course')).not.toHaveTextContent('Review');
});

test.each(['.sessions__import', '.sessions__backup'])('a lesson with any name opens from %s', async (place) => {
  await openApp();
  act(() => navigate({ dialog: 'sessions' }));
  const input = (await screen.findByRole('dialog', { name: 'Sessions' })).querySelector(`${place} input`)!;
  const files = [new File([`\uFEFF${example.replaceAll('\n', '\r\n')}`], 'bakery.txt')];
  fireEvent.change(input, { target: { files } });
  await says('Get the pods running');
});

test('a broken lesson with the name of a manifest opens in the editor', async () => {
  await openApp();
  const files = [new File([example.replace('---', '')], 'bakery.yaml')];
  fireEvent.drop(screen.getAllByRole('banner')[0]!, { dataTransfer: { files, types: ['Files'] } });
  expect(await screen.findByRole('dialog', { name: 'Write a lesson' })).toHaveTextContent(
    'must start with front matter',
  );
});

test('the example lesson, saved on Windows, is dropped on the page and solved', async () => {
  const app = await openApp();
  const files = [new File([`\uFEFF${example.replaceAll('\n', '\r\n')}`], 'bakery.md')];
  fireEvent.drop(screen.getAllByRole('banner')[0]!, { dataTransfer: { files, types: ['Files'] } });
  await says('Get the pods running');
  await app.command({ type: 'kubectl', line: 'set image deployment/bakery web=nginx:1.27' });
  await app.command({ type: 'speed', speed: 20 });
  await says('Will customers get an answer now?');
  await clickInLesson('radio', 'No');
  await pressInLesson('Check');
  await pressInLesson('Next');
  await says('Connect the Service to the pods');
  await app.command({ type: 'kubectl', line: 'set selector service bakery app=bakery' });
  await app.command({ type: 'speed', speed: 20 });
  await lessonShows('Lesson complete');
});

test('the tour is offered until it has been taken, and then stays in the course', async () => {
  const app = await openApp();
  await offer('Take a quick tour');
  await says('Create a Deployment');
  await pressInLesson('Apply');
  await skipTo('The pods are running');
  await pressInLesson('Next');
  await pressInLesson('Power off: node-2');
  await skipTo('a replacement is running');
  // The grace period and the toleration really pass.
  expect((await app.state()).virtualTimeMs).toBeGreaterThan(350_000);
  await pressInLesson('Next');
  await answerInLesson(/^It stays/);
  await pressInLesson('Power on: node-2');
  await pressInLesson('Keep using this cluster');
  await app.advanceBy(20_000);
  expect(await offers()).toContain('Start the course');
  // Only a cluster that nobody has changed offers the tour.
  await app.reload('#start=empty');
  expect(await offers()).toEqual(['Add the shop', 'Start the course', 'Try your own YAML']);
  await click('tab', 'Learn');
  await find('button', 'New here? Take a quick tour', await region('Course'));
});

test("leaving a lesson returns to the user's cluster, which is the only saved session", async () => {
  const app = await openApp();
  await app.command({ type: 'kubectl', line: 'create namespace mine' });
  location.hash = '#lesson=pod-dies';
  await find('group', 'Prediction');
  await press('Leave the lesson');
  await find('button', 'Scenario: Three workers');
  await app.advanceBy(1_000);
  expect(
    store()
      .world.byResource.keys('namespaces')
      .filter((key) => !/\/(default|kube-.*)$/.test(key)),
  ).toEqual(['namespaces/mine']);
  await press(/^Scenario/);
  await click('menuitem', 'Sessions …');
  const sessions = await find('dialog', 'Sessions');
  await shows('create namespace mine', sessions);
  expect(within(sessions).getAllByRole('listitem')).toHaveLength(1);
});
