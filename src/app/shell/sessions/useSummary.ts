import { useEffect, useState } from 'react';
import { givenBefore, type SessionFile } from '../../../protocol/index.ts';
import { parseSessionFile } from '../../../protocol/sessions/session-file.ts';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { isDone } from '../../state/time/branches.ts';
import type { SavedSession } from '../../state/session/index.ts';
import { mayWrite, store, wordsOf } from '../../state/index.ts';
import { useClusterName } from '../cluster-editor/cluster-name.ts';
import { branchName } from '../../kit/names/branch-name.ts';
import { contributions } from '../../feature-api/index.ts';

/** What tells a saved session apart from others on the same kind of cluster. */
export interface Summary {
  readonly title: string;
  /** What the user changed, or else their last command. Commands that prepared the cluster don't count. */
  readonly done?: string;
  /** The titles of the slides. */
  readonly slides: readonly string[];
}

/** Summarizes a session. Until it has been read, or if it is damaged, the summary has only what the list knows. */
export function useSummary(entry: SavedSession): Summary {
  const { t } = useTexts('sessions');
  const language = useLanguage();
  const clusterName = useClusterName()(entry.name);
  const session = useSavedSession(entry.id);
  const described =
    session &&
    contributions('describeSession')
      .map((module) => module.current()?.(session, language, entry.origin?.title))
      .find(Boolean);
  const name = entry.named ? entry.name : (described?.title ?? clusterName);
  const title = entry.origin?.kind === 'backup' ? t('backup', { name }) : name;
  if (!session) return { title, slides: [] };
  const prepared = entry.origin?.kind === 'lesson' ? entry.origin.commands : described?.preparedCommands;
  // An import starts its session, after the commands that choose its stand-ins.
  const imported = session.commands.findIndex(({ command }) => command.type === 'import');
  const commands = session.commands.slice(prepared ?? Math.max(givenBefore(session), imported)).filter(isDone);
  const lines = commands.map(({ command }) => wordsOf(command));
  // In a lesson that an earlier release saved, the setup can't be told from the user's changes.
  const hasChanges = (prepared !== undefined || !described) && lines.some(mayWrite);
  const done = hasChanges ? branchName(commands, [], language) : lines.at(-1);
  return { title, done, slides: (session.bookmarks ?? []).map((slide) => slide.name) };
}

function useSavedSession(id: string): SessionFile | undefined {
  const [session, setSession] = useState<SessionFile>();
  useEffect(() => {
    let isCurrent = true;
    const show = (raw: unknown): void => {
      const checked = parseSessionFile(raw);
      if (isCurrent && checked.ok) setSession(checked.value);
    };
    // Opening the session reports why it can't be read.
    store()
      .session.saved.peek(id)
      .then(show, () => undefined);
    return () => void (isCurrent = false);
  }, [id]);
  return session;
}
