import { Terminal } from '@xterm/xterm';
import { expect, test, vi } from 'vitest';
import { Readline } from 'xterm-readline';
import { KeyGate } from './key-gate.ts';

test('text pasted into a running command stays out of the line editor, but Ctrl-C reaches it', async () => {
  const terminal = new Terminal();
  const gate = new KeyGate(terminal);
  const readline = new Readline();
  const onInterrupt = vi.fn();
  readline.activate(gate.connect());
  readline.setCtrlCHandler(onInterrupt);
  const line = readline.read('$ ');
  await new Promise<void>((resolve) => terminal.write('', resolve));
  gate.pass('kubectl exec -it web -- sh', true);
  gate.pass('\r', true);
  expect(await line).toBe('kubectl exec -it web -- sh');

  gate.pass('nslookup web', false);
  gate.pass('\u0003', false);
  expect(readline.getLine()).not.toContain('nslookup');
  expect(onInterrupt).toHaveBeenCalledOnce();
  terminal.dispose();
});
