import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import { webLesson } from '../../../../../tests/harness/lessons.ts';
import { loadLesson } from '../course/load.ts';
import { addOwnLesson } from '../course/own-lessons.ts';
import { Lesson } from './Lesson.tsx';
import { ObjectNamesContext } from '../../../../app/guide/document/ObjectNames.tsx';
import { Text } from '../../../../app/guide/document/Text.tsx';

const ignore = (): void => {};

test("a step's `show` reaches the stage, and a name in the text highlights its object on hover", async () => {
  const { store, until } = await openStore();
  const setup = `setup: 'kubectl create configmap web'\nwait: [{get: cm/web}]\nshow: [deployment/web]`;
  const key = addOwnLesson('web', { source: webLesson(['Look', setup], ['End']) });
  await loadLesson(key);
  const lesson = render(<Lesson id={key} hidden={false} onLesson={ignore} onLearn={ignore} />);
  await until(() => store.world.object('configmaps/default/web') !== undefined);
  await screen.findByRole('heading', { name: 'Look' });
  expect(store.highlight.getState().shown).toEqual(['deployment/web']);
  lesson.unmount();
  expect(store.highlight.getState().shown).toEqual([]);

  render(
    <ObjectNamesContext value>
      <Text text={'`web` runs on node-2 with the ConfigMap "web".'} />
    </ObjectNamesContext>,
  );
  for (const [text, key] of [
    ['web', 'deployments/default/web'],
    ['node-2', 'nodes/node-2'],
    ['"web"', 'configmaps/default/web'],
  ] as const) {
    await userEvent.hover(screen.getByText(text));
    expect(store.highlight.getState().hovered).toBe(key);
  }
  await userEvent.unhover(screen.getByText('"web"'));
  expect(store.highlight.getState().hovered).toBeNull();
});
