import { useStore } from 'zustand';
import { formatVirtual, useTexts } from '../../../app/i18n/index.ts';
import { store, viewUs } from '../../../app/state/index.ts';
import { loggedMoves } from '../logic/move-log.ts';
import './roles.css';

const MAX_SHOWN = 4;

/** The user's latest moves since a time. */
export function MoveLog({ sinceUs }: { readonly sinceUs: number }) {
  const { t } = useTexts('roles');
  const { playback, world } = store();
  const lastUs = useStore(
    playback,
    (state) => world.userWrites.findLast(({ atUs }) => atUs <= viewUs(state))?.atUs ?? 0,
  );
  const moves = loggedMoves(world.between(sinceUs, lastUs))
    .filter(({ isByUser }) => isByUser)
    .slice(-MAX_SHOWN);
  return (
    <div className="card--well role-log" role="log" aria-label={t('log.title')}>
      {moves.map(({ atUs, kind, name, node }) => (
        <p key={`${atUs} ${name}`}>
          <b>{formatVirtual(atUs).slice(0, -4).replace(/^00:/, '')}</b> {t(`log.${kind}`, { name, node })}
        </p>
      ))}
    </div>
  );
}
