// A goal's solution is written as commands. Running them in a copy of the cluster gives the same answer as YAML.
import type { SessionFile } from '../../../../protocol/index.ts';
import { TEST_TERMINAL } from '../actions.ts';
import { LessonCluster } from '../lesson-cluster.ts';
import type { Action, GoalManifest } from '../schema.ts';
import { COMMAND_TIMEOUT_US } from '../script.ts';
import { fileText, freshDraft, isPending, objectsText } from './draft.ts';

export interface SolutionRequest {
  /** The cluster before the learner changed anything in the step. */
  readonly session: SessionFile;
  readonly manifest: GoalManifest;
  readonly actions: readonly Action[];
  /** The directory that the manifest's `file` is in. */
  readonly home: string;
}

export interface ManifestSolution {
  /** The editor's text at the start of the step, and with the solution. */
  readonly original: string;
  readonly text: string;
  /** The actions that applying the text doesn't replace, such as a drain: those that precede it, and the others. */
  readonly first: readonly Action[];
  readonly last: readonly Action[];
}

/** Returns null if the solution doesn't change the manifest. */
export function manifestSolution({ session, manifest, actions, home }: SolutionRequest): ManifestSolution | null {
  const copy = new LessonCluster(session);
  // The session ends just before the step, which may have begun with the creation of its object.
  copy.advance(1_000);
  const read = (known: string) => {
    const { file } = manifest;
    const text =
      file === undefined ? objectsText(manifest, copy.tables, known) : fileText(copy.files(), `${home}/${file}`);
    return { text, isPending: isPending(manifest, freshDraft(text), copy.tables) };
  };
  let editor = read('');
  const original = editor.text;
  const [first, last]: [Action[], Action[]] = [[], []];
  for (const action of actions) {
    copy.finish(copy.start(action, TEST_TERMINAL), COMMAND_TIMEOUT_US);
    const next = read(
      typeof action === 'object' && 'apply' in action ? `${editor.text}\n---\n${action.apply}` : editor.text,
    );
    if (next.text === editor.text && next.isPending === editor.isPending)
      (editor.text === original ? first : last).push(action);
    else editor = next;
  }
  return editor.text === original ? null : { original, text: editor.text, first, last };
}
