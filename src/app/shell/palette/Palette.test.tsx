import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { beforeAll, expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { loadTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import type { PageActions } from './choice.ts';
import { Palette } from './Palette.tsx';
import { contributedCode, contributions } from '../../feature-api/index.ts';

const actions = { panels: [] } as unknown as PageActions;

beforeAll(async () => {
  await Promise.all([contributedCode('palette').load(), loadTexts('ko'), loadTexts('en')]);
  const answers = await contributions('answers')[0]!.load();
  await Promise.all([answers('en'), answers('ko')]);
});

test('an empty result says what to try, and Enter starts the lesson that an English term finds in Korean', async () => {
  await openStore({ language: 'ko' });
  await Promise.all([loadTexts('ko'), loadTexts('en')]);
  render(<Palette actions={actions} onClose={() => undefined} />);
  const input = screen.getByRole('combobox');
  await userEvent.type(input, 'zzqx');
  expect(await screen.findByText(/"zzqx"에 맞는 답이 없습니다\./)).toHaveTextContent('PVC');

  await userEvent.clear(input);
  await userEvent.type(input, 'HPA{Enter}');
  await expect.poll(() => store().activity.current.lesson).toBe('scale-out');
});

test('a search for the lecture finds it first', async () => {
  await openStore();
  await loadTexts();
  render(<Palette actions={actions} onClose={() => undefined} />);
  await userEvent.type(screen.getByRole('combobox'), 'lecture');
  expect(screen.getAllByRole('option')[0]).toHaveTextContent('Open the lecture on Kubernetes architecture');
});

test('a question shows its answer, and Enter opens the scenario that shows it', async () => {
  await openStore();
  render(<Palette actions={actions} onClose={() => undefined} />);
  await userEvent.type(screen.getByRole('combobox'), 'pods versus deployments');
  const answer = await screen.findByRole('option', { name: /A pod that you create by itself is never replaced/ });
  expect(screen.getAllByRole('option')[0]).toBe(answer);
  await userEvent.keyboard('{Enter}');
  await expect.poll(() => store().activity.current.lesson).toBe('demo-bare-pod');
});

test('"start over" finds the action, and not a lesson about startup probes and overload', async () => {
  await openStore();
  render(<Palette actions={actions} onClose={() => undefined} />);
  await userEvent.type(screen.getByRole('combobox'), 'start over');
  expect(screen.getAllByRole('option')[0]).toHaveTextContent('Start over');
});
