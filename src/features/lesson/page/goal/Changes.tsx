import { Fragment, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { HOME } from '../../../../app/state/commands/home.ts';
import { changedObjects, fileEdits, type ChangedObject } from '../../logic/manifest/changes.ts';
import { fileText } from '../../logic/manifest/draft.ts';
import { actionText } from '../guide/interlude.ts';
import type { Player } from '../player/player.ts';
import { SignedLine } from './SignedLine.tsx';
import { useSolution } from './useSolution.ts';

/**
 * The edits of the goal's file that `written` doesn't show. Files have no history, so a replay has the original.
 * Undefined until that has ended.
 */
function useChangedFile(player: Player, written: readonly ChangedObject[]): ChangedObject[] | undefined {
  const name = player.step!.manifest?.file;
  const replay = useSolution(player, name !== undefined);
  const [after, setAfter] = useState<string>();
  useEffect(() => {
    if (name === undefined) return;
    const answer = store().session.ask({ about: 'files' });
    // It's rejected if another cluster is starting.
    answer.then(({ files }) => setAfter(fileText(files, `${HOME}/${name}`))).catch(() => undefined);
  }, [name]);
  if (name !== undefined && replay === undefined) return undefined;
  const lines = replay?.original && after ? fileEdits(replay.original, after, written) : [];
  return name && lines.length > 0 ? [{ name, change: 'changed', lines }] : [];
}

/** What the learner did to the cluster and to the goal's file during the latest step. */
export function Changes({ player }: { readonly player: Player }) {
  const { t } = useTexts('goal');
  // The learner can go on changing the cluster.
  useStore(store().playback, ({ revision }) => revision);
  const written = changedObjects(store().world.between(player.visits.at(-1)!.us, Infinity));
  const file = useChangedFile(player, written);
  const objects = [...(file ?? []), ...written];
  const language = useLanguage();
  const faults = store().session.file.commands.flatMap(({ atUs, command }) =>
    atUs >= player.visits.at(-1)!.us && command.type === 'fault' ? actionText(command, language) : [],
  );
  // Moves on the stage have their result there.
  if (!file || objects.length + faults.length === 0 || player.step!.speed) return null;
  return (
    <div className="goal-changes" data-wide={player.step!.manifest && ''}>
      <strong>{t('changes.title')}</strong>
      <pre className="card--well">
        {faults.map((text, index) => (
          <b key={index}>{text}</b>
        ))}
        {objects.map(({ name, change, lines }, index) => (
          <Fragment key={index}>
            <b>{t(`changes.${change}`, { name })}</b>
            {lines.map((line, at) => (
              <SignedLine key={at} line={line} />
            ))}
          </Fragment>
        ))}
      </pre>
    </div>
  );
}
