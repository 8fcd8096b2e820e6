import { signKeys, TouchKeys } from '../TouchKeys.tsx';
import type { Emulator } from './emulator.ts';

/** The extra keys of a terminal on a touch screen. */
export function TerminalKeys({ emulator }: { readonly emulator: { readonly current: Emulator | null } }) {
  const type = (input: string): void => (emulator.current?.press(input), emulator.current?.focus());
  const keys = {
    interrupt: () => type('\u0003'),
    complete: () => type('\t'),
    ...signKeys(type),
    up: () => type('\u001b[A'),
    down: () => type('\u001b[B'),
    left: () => type('\u001b[D'),
    right: () => type('\u001b[C'),
  };
  return <TouchKeys keys={keys} />;
}
