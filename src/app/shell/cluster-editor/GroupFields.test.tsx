import { fireEvent, render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { changeLanguage, loadTexts, translate } from '../../i18n/index.ts';
import { GroupFields } from './GroupFields.tsx';
import type { Scenario } from './useScenario.ts';

test("changing an imported node's CPUs removes the allocatable amount that would override them", async () => {
  await changeLanguage('en');
  await loadTexts();
  const set = vi.fn();
  const scenario = { set, problemAt: () => undefined } as unknown as Scenario;
  const group = { name: 'a', cpu: '4', memory: '8Gi', allocatable: { cpu: '3920m' } };
  render(<GroupFields scenario={scenario} group={group} index={0} only />);
  fireEvent.change(screen.getByLabelText(translate('topology')('cpu')), { target: { value: '8' } });
  expect(set.mock.calls).toEqual([
    [['nodes', 0, 'allocatable', 'cpu'], undefined],
    [['nodes', 0, 'cpu'], '8'],
  ]);
});
