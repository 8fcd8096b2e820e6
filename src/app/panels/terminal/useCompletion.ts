import { useRef, useState, type RefObject } from 'react';
import type { Completion } from '../../../protocol/index.ts';
import { store } from '../../state/index.ts';
import type { Emulator } from './emulator.ts';

export interface Offer {
  readonly completions: readonly Completion[];
  /** The index of the completion currently in the line, or -1 if none is. */
  readonly chosen: number;
}

interface Begun {
  readonly before: string;
  readonly completions: readonly Completion[];
  chosen: number;
  /** The line after the last completion. */
  line: string;
}

/** Tab completion. Inserts the common prefix first, then cycles through the candidates. */
export function useCompletion(emulator: RefObject<Emulator | null>, terminal: string) {
  const [offer, setOffer] = useState<Offer | undefined>();
  const begun = useRef<Begun | undefined>(undefined);
  const forget = (): void => {
    begun.current = undefined;
    setOffer(undefined);
  };
  const put = (line: string): void => {
    if (emulator.current) emulator.current.line = line;
  };
  const turn = (by: 1 | -1): void => {
    const now = begun.current!;
    const { length } = now.completions;
    now.chosen = now.chosen < 0 && by < 0 ? length - 1 : (now.chosen + by + length) % length;
    now.line = now.before + now.completions[now.chosen]!.text;
    put(now.line);
    setOffer({ completions: now.completions, chosen: now.chosen });
  };
  const ask = async (line: string): Promise<void> => {
    const { start, completions } = await store().session.ask({
      about: 'completions',
      terminal,
      line,
      cursor: line.length,
    });
    if (emulator.current?.line !== line || completions.length === 0) return;
    const before = line.slice(0, start);
    const [only] = completions;
    if (completions.length === 1) return put(before + only!.text + (only!.open === true ? '' : ' '));
    const common = commonStart(completions.map(({ text }) => text));
    const next = common.length > line.length - start ? before + common : line;
    if (next !== line) put(next);
    begun.current = { before, completions, chosen: -1, line: next };
    setOffer({ completions, chosen: -1 });
  };
  const complete = (line: string, by: 1 | -1): void => {
    if (begun.current?.line === line) turn(by);
    else void ask(line).catch(() => undefined);
  };
  return { offer, complete, forget };
}

function commonStart(texts: readonly string[]): string {
  let common = texts[0] ?? '';
  for (const text of texts) while (!text.startsWith(common)) common = common.slice(0, -1);
  return common;
}
