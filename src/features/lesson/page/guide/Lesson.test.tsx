import { act, render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import { webLesson } from '../../../../../tests/harness/lessons.ts';
import { addOwnLesson } from '../course/own-lessons.ts';
import type { Language } from '../../../../app/i18n/index.ts';
import { Lesson } from './Lesson.tsx';
import { progress } from '../progress/progress.ts';

const ignore = (): void => {};
const press = (name: string): Promise<void> => userEvent.click(screen.getByRole('button', { name }));

async function open(source: string, translation?: string, language: Language = 'en') {
  const { store, until } = await openStore({ language });
  const key = addOwnLesson('web', { source, translation });
  const { container } = render(<Lesson id={key} hidden={false} onLesson={ignore} onLearn={ignore} />);
  // Inside `until`, React doesn't render, so run the cluster in short slices.
  const shows = (text: string): Promise<void> =>
    waitFor(
      async () => {
        const untilMs = performance.now() + 100;
        await until(() => performance.now() > untilMs);
        expect(container.querySelector('.guide__step')).toHaveTextContent(text);
      },
      { timeout: 50_000 },
    );
  return { store, shows, container };
}

test('a lesson is marked as loading until its first step, whose slider shows the command that the text names', async () => {
  const step = `check: [{get: pods, count: 3, otherwise: Not three yet.}]
slider: {label: Replicas, object: deployment/web, field: spec.replicas, min: 0, max: 4}
solution: kubectl scale deploy web --replicas=3`;
  const { shows } = await open(webLesson(['Scale\n\nThe slider runs `kubectl scale`.', step]));
  // The style sheet hides the stage for this class.
  expect(document.querySelector('.loads-lesson')).not.toBeNull();
  await shows('kubectl scale deployment/web --replicas=');
  expect(document.querySelector('.loads-lesson')).toBeNull();
});

test('a prediction, a task with hints and a slider, and the result', async () => {
  const { shows, container } = await open(
    webLesson(
      ['Guess', 'id: guess\npredict: true\nchoices: [{text: Three, correct: true}, {text: "`No`", why: It scales.}]'],
      [
        'Scale',
        `check: [{get: pods, count: 3, otherwise: Not three yet.}]
hints: [Use the **slider**.]
slider: {label: Replicas, object: deployment/web, field: spec.replicas, min: 0, max: 4}
solution: kubectl scale deploy web --replicas=3`,
      ],
      [
        'There are {{count}} pods\n\n<b>bold</b> [Docs](https://kubernetes.io/)',
        'reveal: guess\nverify: [{get: pods, count: 3}]\nvalues: {count: {cel: pods.size()}}',
      ],
    ),
  );
  await shows('Guess');
  await userEvent.click(screen.getByRole('radio', { name: 'No' }));
  await press('Check');
  await shows('Scale');
  expect(screen.getByRole('slider', { name: 'Replicas' })).toHaveFocus();
  expect(container).not.toHaveTextContent(/It scales|kubectl scale/);
  await press('Check');
  expect(screen.getByRole('status')).toHaveTextContent('Not three yet.');
  await press('Hint');
  await press('Show the solution');
  expect(screen.getByRole('button', { name: 'Run' })).toHaveAccessibleDescription(
    'kubectl scale deploy web --replicas=3',
  );
  screen.getByRole('slider', { name: 'Replicas' }).focus();
  await userEvent.keyboard('{ArrowRight}');
  await shows('Prediction resultNot quite. You predicted: NoIt scales.Correct answer: Three.');
  await press('Next');
  await shows('There are 3 pods<b>bold</b> Docs');
  expect(screen.getByRole('link', { name: 'Docs' })).toHaveAttribute('rel', 'noopener noreferrer');
  expect(progress().getState().finished).toMatchObject({ 'own:web': { right: 0, of: 0 } });
});

test("a step whose claim is false isn't shown, and a translation gets the right particle", async () => {
  const source = webLesson(
    ['A', 'values: {name: {get: deploy}}'],
    ['B', 'verify: [{get: pods, count: 9, otherwise: No.}]'],
  );
  const front = '---\nkubeglass: 1\nid: web\ntranslation: ko\ntitle: 웹\n---\n';
  const korean = `${front}## \`{{name}}\`을(를) 보세요\n## 9개입니다\n\`\`\`yaml step\nverify: [파드가 모자랍니다.]\n\`\`\`\n`;
  const { shows, container } = await open(source, korean, 'ko');
  await shows('web을 보세요');
  await press('다음');
  await shows('파드가 모자랍니다.');
  expect(container).not.toHaveTextContent('9개입니다');
  await press('이 단계의 시작으로 되감기');
  await shows('web을 보세요');
});

test('Start over asks first, except on the first step', async () => {
  const { shows } = await open(webLesson(['One', 'id: one'], ['Two', 'id: two'], ['Done', 'id: last']));
  await shows('One');
  await press('Start over');
  expect(screen.queryByRole('dialog')).toBeNull();
  await shows('One');
  await press('Next');
  await shows('Two');
  await press('Start over');
  await press('Cancel');
  await waitFor(() => expect(screen.getByRole('button', { name: 'Start over' })).toHaveFocus());
  await shows('Two');
  await press('Start over');
  expect(screen.getByRole('dialog', { name: 'Start this lesson over?' })).toBeVisible();
  await press('Start over');
  await shows('One');
});

test('a panel that the learner opens while the cluster is being set up stays open', async () => {
  const { store, shows } = await open(webLesson(['Read this', 'id: first'], ['Done', 'id: last']));
  await screen.findByRole('button', { name: 'Start over' });
  act(() => store.offerLine());
  await shows('Read this');
  expect(store.settings.getState().drawerOpen).toBe(true);
});
