// Tests the fixes of a run's mistakes on copies of its files, and makes and undoes them in the editor.
import { createStore } from 'zustand/vanilla';
import { type Fix, idOf } from '../../../../diagnosis/model.ts';
import { withFix } from '../../logic/check/places.ts';
import { type Checked, type FixResult, judgeFix, MAX_FIXED_MISTAKES } from '../../logic/check/test-fix.ts';
import type { ImportFile } from '../../logic/types.ts';
import { changeFiles, isShowable, ownFiles } from './files.ts';
import type { Run } from './last-run.ts';
import { showLine } from './link.ts';
import { runFiles, runner, writtenOptionsOf } from './run.ts';

export interface TestedFix {
  readonly fix: Fix;
  readonly result: FixResult;
  /** The run's files with the fix. */
  readonly files: readonly ImportFile[];
}

interface MadeFix {
  readonly fix: Fix;
  readonly before: readonly ImportFile[];
  readonly after: readonly ImportFile[];
}

interface FixState {
  readonly run?: Run;
  /** By the mistake's ID, once its fixes have been tested. */
  readonly tested: ReadonlyMap<string, readonly TestedFix[]>;
  readonly isDone?: boolean;
  /** The latest last. */
  readonly made: readonly MadeFix[];
}

export const fixState = createStore<FixState>()(() => ({ tested: new Map(), made: [] }));

async function check(files: readonly ImportFile[], { choices }: Run): Promise<Checked | undefined> {
  const outcome = await runner.run({ files, options: writtenOptionsOf(choices) });
  return 'result' in outcome && outcome.result.type === 'imported' ? outcome.result.result : undefined;
}

/** Runs one copy at a time, so that a new run waits for at most one. After `signal`, another call goes on from there. */
export async function testFixes(run: Run, signal: AbortSignal): Promise<void> {
  if (fixState.getState().run !== run) fixState.setState({ run, tested: new Map(), isDone: false });
  const before = run.summary.written && run.files.every(isShowable) && (run.checked ?? (await check(run.files, run)));
  for (const mistake of before ? before.mistakes!.slice(0, MAX_FIXED_MISTAKES) : []) {
    if (!mistake.fixes?.length || fixState.getState().tested.has(idOf(mistake))) continue;
    const offered: TestedFix[] = [];
    for (const fix of mistake.fixes) {
      const files = signal.aborted ? undefined : withFix(run.files, fix);
      const after = files && (await check(files, run));
      if (signal.aborted) return;
      const result = after && judgeFix(mistake, fix, before as Checked, after);
      if (result) offered.push({ fix, result, files });
    }
    fixState.setState(({ tested }) => ({ tested: new Map(tested).set(idOf(mistake), offered) }));
  }
  if (!signal.aborted) fixState.setState({ isDone: true });
}

/** The lines of `after` that `before` doesn't have at that place. For a removal, it's the line that follows. */
export const changedLines = ({ before, after }: Omit<MadeFix, 'fix'>): { path: string; line: number }[] =>
  after.flatMap(({ path, text }, index) => {
    if (text === before[index]!.text) return [];
    const [old, lines] = [before[index]!.text.split('\n'), text.split('\n')];
    const first = Math.max(
      0,
      lines.findIndex((line, i) => line !== old[i]),
    );
    const changed = lines.flatMap((line, i) =>
      i === first || (i > first && line !== old[i + old.length - lines.length] && line !== old[i]) ? i : [],
    );
    return changed.map((i) => ({ path, line: i + 1 }));
  });

function runWith(files: readonly ImportFile[], made: readonly MadeFix[]): void {
  const [line] = changedLines({ before: ownFiles.getState().files, after: files });
  fixState.setState({ made });
  changeFiles({ files });
  if (line) showLine(line, 'center');
  runFiles();
}

export const haveSameText = (a: readonly ImportFile[], b: readonly ImportFile[]): boolean =>
  a.length === b.length && a.every(({ text }, index) => text === b[index]!.text);

/** Does nothing if the user has typed since the test, because that text would be lost. */
export function makeFix({ fix, files: after }: TestedFix): void {
  const [{ run, made }, { files: before }] = [fixState.getState(), ownFiles.getState()];
  if (haveSameText(before, run!.files)) runWith(after, [...made, { fix, before, after }]);
}

/** The last fix, unless the text has changed since. */
export const undoableIn = ({ made }: FixState, files: readonly ImportFile[]): MadeFix | undefined =>
  made.slice(-1).find(({ after }) => haveSameText(after, files));

export function undoFix(): void {
  const state = fixState.getState();
  const last = undoableIn(state, ownFiles.getState().files);
  if (last) runWith(last.before, state.made.slice(0, -1));
}
