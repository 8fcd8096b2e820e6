import { fireEvent } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { find, shows } from '../harness/app/find.ts';
import { alertWith, card, select } from '../harness/app/select.ts';

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;

const drop = (name: string, text: string) =>
  fireEvent.drop(document.querySelector('.stage')!, {
    dataTransfer: { types: ['Files'], files: [new File([text], name)], items: [] },
  });

test('a file that is dropped on the stage is applied, started or refused, depending on its contents', async () => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 10 });
  drop('made.yaml', configMap('made'));
  await shows('You created ConfigMap made');
  drop('empty.yaml', '\n');
  await alertWith('empty.yaml is empty');
  drop('quiz.json', '{"kubeglass": "quiz"}');
  await alertWith("quiz.json is a kind of file that this version of Kubeglass can't open");
  expect((await app.state()).nodes).toBe(4);
  drop('five.yaml', 'nodes: 5\n');
  await card('node-5');
  expect((await app.state()).nodes).toBe(6);
});

test('a manifest that is opened in the Sessions dialog is applied to the current cluster', async () => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 10 });
  await app.user.keyboard('{Control>}k{/Control}');
  fireEvent.change(await select('[cmdk-input]'), { target: { value: 'saved sessions' } });
  await app.user.click(await select('[cmdk-item]', 'Saved sessions'));
  const input = await select('input[type=file]', '', await find('dialog', 'Sessions'));
  await app.user.upload(input, new File([configMap('web')], 'web.yaml', { type: 'text/yaml' }));
  await shows('You created ConfigMap web');
  expect((await app.state()).nodes).toBe(4);
});
