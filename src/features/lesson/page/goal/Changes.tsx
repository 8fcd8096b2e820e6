import { Fragment } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { changedObjects } from '../../logic/manifest/changes.ts';
import { actionText } from '../guide/interlude.ts';
import type { Player } from '../player/player.ts';
import { SignedLine } from './SignedLine.tsx';

/** What the learner did to the cluster during the latest step. */
export function Changes({ player }: { readonly player: Player }) {
  const { t } = useTexts('goal');
  // The learner can go on changing the cluster.
  useStore(store().playback, ({ revision }) => revision);
  const objects = changedObjects(store().world.between(player.visits.at(-1)!.us, Infinity));
  const language = useLanguage();
  const faults = store().session.file.commands.flatMap(({ atUs, command }) =>
    atUs >= player.visits.at(-1)!.us && command.type === 'fault' ? actionText(command, language) : [],
  );
  // Moves on the stage have their result there.
  if (objects.length + faults.length === 0 || player.step!.speed) return null;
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
