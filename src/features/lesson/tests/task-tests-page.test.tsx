import { waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { store } from '../../../app/state/index.ts';
import { packText } from '../../../protocol/packed-text.ts';
import { lesson, lessonShows, pressInLesson, says } from './lesson-page.ts';

const source = `---
kubeglass: 1
id: color
title: Color
scenario: {nodes: 1, running: []}
startAtMs: 8000
---
## Make it blue
\`\`\`yaml step
check: [{get: cm/color, label: It exists}]
tests:
- name: It is blue
  steps:
  - kubectl create cm mess
  - {run: 'kubectl get cm color -o jsonpath={.data.sky}', output: ^blue$, otherwise: The sky has another color.}
\`\`\`
## Well done
`;

const states = () =>
  within(within(lesson()).getByRole('list', { name: 'Goal' }))
    .getAllByRole('img')
    .map((icon) => icon.getAttribute('aria-label'));

test("a failed test is explained and can be watched, and the learner's cluster stays as it was", async () => {
  const app = await openApp({ hash: `#md=${packText(source)}` });
  const hasMess = (): boolean => store().world.object('configmaps/default/mess') !== undefined;
  await says('Make it blue');
  await waitFor(() => expect(states()).toEqual(['To do', 'To do']));
  await app.command({ type: 'kubectl', line: 'create cm color --from-literal=sky=red' });
  await lessonShows('The sky has another color.');
  await lessonShows('Expectedexit code 0, /^blue$/Foundexit code 0, red');
  expect([states(), hasMess()]).toEqual([['Done', 'Failed'], false]);
  const { commands } = store().session.file;
  expect(commands).toHaveLength(1);

  await pressInLesson('Watch the test');
  await says('It is blue');
  await waitFor(() => expect([hasMess(), store().playback.getState().playheadUs]).toEqual([true, null]));
  // A reload would open the saved session.
  await app.finish(store().session.saveNow());
  expect(await app.finish(store().session.saved.load())).toMatchObject({ commands });
  await app.user.click(within(lesson()).getByText('Back to your cluster'));
  await says('Make it blue');
  expect([store().session.file.commands, hasMess(), states()]).toEqual([commands, false, ['Done', 'Failed']]);

  await app.command({ type: 'kubectl', line: `patch cm color -p '{"data":{"sky":"blue"}}'` });
  await says('Well done');
});
