import type { OutputRecord } from '../../../../protocol/index.ts';
import type { SavedText, TaskWork } from './attempt.ts';
import type { TaskCluster } from './task-cluster.ts';

export const HEREDOC = /^(.*<<-? *['"]?(\w+)['"]?.*)\n([^]*?)^\t*\2$/gm;
/** A terminal's first command has no prompt record before it. */
const FIRST_PROMPT = '~ $';
const HOME = /^\/home\/[^/]+/;

/** The last save of each editor. An edit that continues an earlier one replaces it. */
function editedTexts({ commands }: TaskWork, records: readonly OutputRecord[]): SavedText[] {
  const texts = new Map<string, SavedText>();
  for (const { command } of commands) {
    if (command.type !== 'editor' || command.text === null) continue;
    const own = records.filter(({ terminal }) => terminal === command.terminal);
    const at = own.findIndex(({ kind, edit }) => kind === 'editor' && edit === command.edit);
    if (at < 0) continue;
    const last = (wanted: OutputRecord['kind']): string =>
      own.findLast(({ kind }, index) => index < at && kind === wanted)?.text.trim() ?? '';
    // The prompt tells one node's file from another's.
    const prompt = last('prompt') || FIRST_PROMPT;
    const name = `${prompt} ${last('typed')}`;
    const isAtHome = own[at]!.file !== undefined && /^[~/].* \$$/.test(prompt) && !/\bssh\b/.test(name);
    if (!isAtHome) texts.set(name, { name, text: command.text, before: texts.get(name)?.before ?? own[at]!.text });
  }
  return [...texts.values()];
}

/** The here-documents that went to kubectl, whether they were pasted or typed line by line. */
function pipedTexts({ commands }: TaskWork): SavedText[] {
  const inputs = new Map<string, string>();
  for (const { command } of commands)
    if (command.type === 'terminal') inputs.set(command.terminal, (inputs.get(command.terminal) ?? '') + command.input);
  return [...inputs.values()]
    .flatMap((input) => [...input.matchAll(HEREDOC)])
    .map(([, name, , text]) => ({ name: name!, text: text! }))
    .filter(({ name }) => /\b(k|kubectl) /.test(name));
}

/** Replays the work in an untouched cluster, and returns the files and manifests that the student wrote or changed. */
export function savedTexts(task: TaskCluster, work: TaskWork): SavedText[] {
  const given = new Map(task.cluster.files().map(({ path, text }) => [path, text]));
  task.replay(work);
  task.finishReplay();
  const files = task.cluster
    .files()
    // Hidden files, such as the kubeconfig, are settings and not answers.
    .filter(({ path }) => !path.includes('/.'))
    .map(({ path, text }) => ({ name: path.replace(HOME, '~'), text, before: given.get(path) }));
  return [...files, ...editedTexts(work, task.cluster.output(-1)), ...pipedTexts(work)].filter(
    ({ text, before }) => text !== before,
  );
}
