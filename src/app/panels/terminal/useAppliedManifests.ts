import { useEffect, useState } from 'react';
import type { OutputRecord } from '../../../protocol/index.ts';
import { store } from '../../state/index.ts';
import { HOME } from '../../state/commands/home.ts';

const NONE: readonly string[] = [];
const SENDS_MANIFEST = /\b(kubectl|k)\b.*\b(apply|create|replace)\b.* (-f|--filename)/;
const HEREDOC = /(<<-?\s*['"]?(\w+)['"]?[^\n]*\n)(.*?)^\s*\2$/gms;

const startsCommand = ({ kind, text }: OutputRecord): boolean => kind === 'prompt' && text !== '> ';

/** The last command with all its lines, and the prompt it was typed at. Both are empty until it has finished. */
function lastCommand(records: readonly OutputRecord[]): [command: string, prompt: string] {
  const end = records.findLastIndex(({ kind }) => kind === 'typed');
  if (records.findLastIndex(startsCommand) < end) return ['', ''];
  const start = records.findLastIndex((record, index) => index < end && startsCommand(record));
  const typed = records.slice(start + 1, end + 1).filter(({ kind }) => kind === 'typed');
  return [typed.map(({ text }) => text).join(''), records[start]?.text ?? '~ $ '];
}

async function manifestsOf(command: string, prompt: string): Promise<string[]> {
  const inline = [...command.matchAll(HEREDOC)].map((match) => match[3]!);
  // Other prompts belong to a node or a container, whose files aren't available here.
  const folder = /^([~/].*) \$ $/.exec(prompt)?.[1];
  if (folder === undefined) return inline;
  const absolute = (path: string): string => path.replace(/^~/, HOME);
  const resolve = (word: string): string =>
    new URL(`file://${/^[~/]/.test(word) ? '' : `${absolute(folder)}/`}${absolute(word)}`).pathname.replace(/\/$/, '');
  const named = command.replace(HEREDOC, '$1').matchAll(/(?: -f[ =]?| --filename[ =]|\bcat |< ?)['"]?([\w./~-]+)/g);
  const paths = new Set([...named].map((match) => resolve(match[1]!)));
  const { files } = await store().session.ask({ about: 'files' });
  const used = files.filter(({ path }) => paths.has(path) || paths.has(path.slice(0, path.lastIndexOf('/'))));
  return [...inline, ...used.map(({ text }) => text)];
}

/** The manifests that the terminal's last command gave to kubectl: here-documents, files and folders. */
export function useAppliedManifests(records: readonly OutputRecord[]): readonly string[] {
  const [command, prompt] = lastCommand(records);
  const [found, setFound] = useState({ command: '', manifests: NONE });
  useEffect(() => {
    if (!SENDS_MANIFEST.test(command)) return undefined;
    let isCurrent = true;
    manifestsOf(command, prompt).then(
      (manifests) => isCurrent && setFound({ command, manifests }),
      // The session was replaced, or a served cluster doesn't show its files.
      () => undefined,
    );
    return () => void (isCurrent = false);
  }, [command, prompt]);
  return found.command === command ? found.manifests : NONE;
}
