import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { card } from '../harness/app/select.ts';
import { click, find, inspector, isRemoved, press, region, shows } from '../harness/app/find.ts';

/** Opens the palette with its shortcut, and searches. */
async function search(app: App, text: string, modifier = 'Control'): Promise<HTMLElement> {
  await app.user.keyboard(`{${modifier}>}k{/${modifier}}`);
  const palette = await find('dialog', 'Command palette');
  await waitFor(() => expect(within(palette).getByRole('combobox')).toHaveFocus());
  await app.user.paste(text);
  return palette;
}

/** Waits until the first option matches and is the selected one. */
const offersFirst = (palette: HTMLElement, text: RegExp): Promise<void> =>
  waitFor(() => {
    const first = palette.querySelector('[role="option"]');
    expect(first).toHaveTextContent(text);
    expect(first).toHaveAttribute('aria-selected', 'true');
  });

test('the palette finds an object, lists it first the next time, and runs a fault', async () => {
  const app = await openApp();
  await offersFirst(await search(app, 'node-2'), /^node-2nodes/);
  await app.user.keyboard('{Enter}');
  await find('heading', 'node-2', await inspector());

  const palette = await search(app, '');
  await offersFirst(palette, /^node-2/);
  // The selected node's actions are listed too.
  await find('option', /^Drain/, palette);
  await app.user.paste('power off node-3');
  await offersFirst(palette, /^Power off: node-3/);
  await app.user.keyboard('{Enter}');
  await card('node-3 (powered off)');
});

test.each([
  ['en', 'power off master', /^Power off: control-plane/],
  ['en', 'power off control plane', /^Power off: control-plane/],
  ['ko', '마스터 전원 끄기', /^전원 끄기: control-plane/],
  ['ko', '컨트롤 플레인 끄기', /^전원 끄기: control-plane/],
] as const)('in %s, the palette finds "%s"', async (language, query, label) => {
  const app = await openApp({ language });
  await app.user.keyboard('{Control>}k{/Control}');
  const palette = await screen.findByRole('dialog');
  await waitFor(() => expect(within(palette).getByRole('combobox')).toHaveFocus());
  await app.user.paste(query);
  await offersFirst(palette, label);
});

test('the palette opens a panel and switches the language, and Escape closes it', async () => {
  const app = await openApp();
  await offersFirst(await search(app, 'terminal', 'Meta'), /Open Terminal/);
  await app.user.keyboard('{Enter}');
  await waitFor(() => expect(screen.getByRole('tab', { name: 'Terminal' })).toHaveAttribute('aria-selected', 'true'));

  await press('Command palette');
  await app.user.keyboard('한국어');
  await offersFirst(await find('dialog', 'Command palette'), /한국어/);
  await app.user.keyboard('{Enter}');
  await press('명령 팔레트');
  const korean = await find('dialog', '명령 팔레트');
  await shows('최근 항목', korean);
  await app.user.keyboard('zzqx');
  await shows('맞는 답이 없습니다.', korean);
  await app.user.keyboard('{Escape}');
  await isRemoved(korean);
});

test('an abbreviation opens the glossary, and a Korean term starts a lesson from the English page', async () => {
  const app = await openApp();
  expect(screen.getByRole('button', { name: /^Scenario: / })).toHaveAccessibleDescription('Kubernetes v1.32');
  await click('option', /^PersistentVolumeClaim/, await search(app, 'PVC'));
  const glossary = await find('dialog', 'Glossary');
  fireEvent.change(within(glossary).getByRole('searchbox'), { target: { value: 'master' } });
  expect(
    within(glossary)
      .getAllByRole('term')
      .map((term) => term.textContent),
  ).toContainEqual(expect.stringMatching(/control plane/i));
  await app.user.keyboard('{Escape}');
  await isRemoved(glossary);

  const lessons = await find('group', 'Lessons', await search(app, '선언적'));
  await within(lessons).findByRole('option', { selected: true });
  await app.user.keyboard('{Enter}');
  await region('Lesson');
});

test("Show me opens a step with the answer beside it, and without the step's own question", async () => {
  const app = await openApp();
  await offersFirst(await search(app, 'what happens if the master dies'), /^Do my apps survive.*Show me/);
  await app.user.keyboard('{Enter}');
  const figure = await region('Figure');
  expect(figure).toHaveTextContent(/no request has failed.*Do my apps survive.*Pods keep running/);
  expect(figure).not.toHaveTextContent('Which component could still repair');

  await press('Ask another question');
  await press('All answers');
  await press('What is a headless Service for?');
  await find('button', /has no address of its own/);
});
