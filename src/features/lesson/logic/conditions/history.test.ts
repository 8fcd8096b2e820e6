import { expect, test } from 'vitest';
import { readTerminal } from './history.ts';

test("each command is matched with its own terminal's output", () => {
  const output = [
    { terminal: 'page', kind: 'typed', text: 'kubectl get pods -w' },
    { terminal: 'page-2', kind: 'typed', text: 'ls' },
    { terminal: 'page', kind: 'stdout', text: 'Running' },
  ];
  const context = { view: { output: () => output }, fromUs: 0 } as unknown as Parameters<typeof readTerminal>[1];
  const count = (command: string): number => readTerminal({ command, output: 'Running' }, context).count;
  expect([count('get pods'), count('ls')]).toEqual([1, 0]);
});
