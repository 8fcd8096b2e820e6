import { act, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { find, press, region } from '../../../../tests/harness/app/find.ts';
import { webLesson } from '../../../../tests/harness/lessons.ts';
import { store } from '../../../app/state/index.ts';
import { enterLesson } from '../page/open/activity.ts';
import { addOwnLesson } from '../page/course/own-lessons.ts';
import { answerInLesson, clickInLesson, lesson, lessonShows, pressInLesson, says } from './lesson-page.ts';

const SHOW = 'show: [control-plane]';
const source = webLesson(
  ['Guess', 'id: guess\npredict: true\nchoices: [{text: Three, correct: true}, {text: Two}]'],
  [
    'Scale',
    `${SHOW}\nreveal: guess\nverify: [{get: pods}]\ncheck: [{get: pods, ready: true, count: 3}]\nsolution: kubectl scale deploy web --replicas=3`,
  ],
  ['Request', 'show: [kube-controller-manager]\nmessage: {method: create pods}'],
  ['Later', SHOW],
  ['Prepared', `${SHOW}\nsetup: kubectl scale deploy web --replicas=4\nwait: [{get: pods, ready: true, count: 4}]`],
  ['End'],
);

test("a step shows its own decisions, and neither an earlier step's nor its setup's", async () => {
  const app = await openApp({ hash: '#start=shop' });
  act(() => void enterLesson(addOwnLesson('web', { source })));
  await clickInLesson('radio', 'Three');
  await pressInLesson('Check');
  await lessonShows('Your prediction was correct.');
  await pressInLesson('Next');
  await says('Scale');
  await app.command({ type: 'kubectl', line: 'kubectl scale deploy web --replicas=3' });
  await says('Request');
  const stage = await region('Stage');
  await waitFor(() => expect(stage).toHaveTextContent(/created web/));
  for (const title of ['Later', 'Prepared']) {
    await pressInLesson('Next');
    await says(title);
    await app.wait(300);
    expect(stage).not.toHaveTextContent(/created web|chose node|scale deploy/);
  }
});

test("a setup's command that runs after its step has appeared isn't shown as the learner's", async () => {
  const app = await openApp({ hash: '#start=shop' });
  const setup = 'setup: sleep 20; kubectl create configmap late\nwait: [{get: pods}]';
  act(() => void enterLesson(addOwnLesson('web', { source: webLesson(['Early', `${SHOW}\n${setup}`], ['End']) })));
  await says('Early');
  await app.command({ type: 'advance', toUs: store().playback.getState().nowUs + 25_000_000 });
  await waitFor(() => expect(store().world.object('configmaps/default/late')).toBeDefined());
  await app.wait(300);
  expect(document.body).not.toHaveTextContent('create configmap late');
});

test("a task to stop the right component hides the cards' roles until the next step", async () => {
  const app = await openApp({ hash: '#start=shop' });
  const task = 'check: [{process: kubelet, state: stopped}]\nsolution: {fault: stop, target: node-1/kubelet}';
  act(() => void enterLesson(addOwnLesson('web', { source: webLesson(['Stop one', task], ['End']) })));
  await says('Stop one');
  const role = () => document.querySelector('.component__role');
  await waitFor(() => expect(role()).toHaveStyle({ visibility: 'hidden' }));
  await app.command({ type: 'fault', fault: 'stop', target: 'node-1/kubelet' });
  await says('End');
  await waitFor(() => expect(role()).toHaveStyle({ visibility: 'visible' }));
});

test("a prediction's verdict is shown by itself before a task, and again after Back or a new prediction", async () => {
  await openApp({ hash: '#start=shop' });
  const choices = 'choices: [{text: Three, correct: true, why: It scales.}, {text: Two, why: One is missing.}]';
  const task = 'reveal: guess\nverify: [{get: pods}]\ncheck: [{get: pods, count: 3}]\nsolution: kubectl get pods';
  const guess = webLesson(['Guess', `id: guess\npredict: true\n${choices}`], ['Scale', task], ['End']);
  act(() => void enterLesson(addOwnLesson('web', { source: guess })));
  await answerInLesson('Two');
  await lessonShows('Prediction resultNot quite. You predicted: TwoOne is missing.Correct answer: Three. It scales.');
  expect(lesson()).not.toHaveTextContent('Scale');
  await pressInLesson('Next');
  await says('Scale');
  expect(lesson()).not.toHaveTextContent('You predicted');
  await pressInLesson('Back');
  await says('Prediction result');
  await pressInLesson('Next');
  await pressInLesson('Start over');
  await press('Start over', await find('dialog', 'Start this lesson over?'));
  await answerInLesson('Three');
  await lessonShows('Your prediction was correct.Correct answer: Three. It scales.');
});
