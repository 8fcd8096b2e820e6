// A session has only the objects that were accepted, so the verdict needs this record after a reload.
import { keep, kept } from '../../../../app/state/index.ts';
import type { SessionFile, SimulationCommand } from '../../../../protocol/index.ts';
import { fnv1a32 } from '../../../../simulation/apimachinery/hash.ts';
import { isNote } from '../../logic/check/file-mistakes.ts';
import type { Checked } from '../../logic/check/test-fix.ts';
import type { ImportFile, ImportSummary } from '../../logic/types.ts';
import type { Choices } from '../choices.ts';
import { bundleOf } from './bundle.ts';
import { ownFiles, withoutSecrets } from './files.ts';

const KEY = 'kubeglass.own-yaml.run';
/** A record of another version is ignored. Running the files again makes a new one. */
const VERSION = 2;

export interface Run {
  /** From `importIdOf`. */
  readonly id: number;
  /** The ID that its session is saved under. */
  readonly place: string;
  /** How many commands its session started with, and at what virtual time it opened. */
  readonly commands: number;
  readonly startUs: number;
  readonly summary: ImportSummary;
  /** What its trial showed. It isn't stored. */
  readonly checked?: Checked;
  readonly choices: Choices;
  readonly isForDrill: boolean;
  /** The files that ran. Empty after a reload, if those aren't the stored ones. */
  readonly files: readonly ImportFile[];
}

export const importOf = ({ commands }: SessionFile) =>
  commands.map(({ command }) => command).find((one) => one.type === 'import');

const ids = new WeakMap<SimulationCommand, number>();

/** Tells imports apart, which all have the same seed. */
export function importIdOf(session: SessionFile): number | undefined {
  const command = importOf(session);
  if (command && !ids.has(command)) ids.set(command, fnv1a32(command.manifest));
  return command && ids.get(command);
}

export function keepRun({ files, summary, checked: _, ...run }: Run): void {
  // The error of a chart or a kustomization can quote its values.
  const problems = summary.problems.map((one) =>
    one.object || one.line || isNote(one) ? one : { ...one, message: '' },
  );
  for (const scope of ['tab', 'local'] as const) {
    const stored = scope === 'tab' ? files : withoutSecrets(files);
    const textId = stored && fnv1a32(bundleOf(stored));
    const text = JSON.stringify({ ...run, version: VERSION, summary: { ...summary, problems }, textId });
    if (!keep(KEY, text, scope)) keep(KEY, undefined, scope);
  }
}

/** Call this before the files are edited. */
export function storedRun(): Run | undefined {
  try {
    const { version, textId, ...run } = JSON.parse(kept(KEY, 'tab') ?? kept(KEY) ?? '') as Run &
      Record<'version' | 'textId', unknown>;
    const { files } = ownFiles.getState();
    return version === VERSION ? { ...run, files: textId === fnv1a32(bundleOf(files)) ? files : [] } : undefined;
  } catch {
    return undefined;
  }
}
