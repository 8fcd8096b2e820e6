import { useEffect } from 'react';
import { useStore } from 'zustand';
import { translate } from '../../../app/i18n/index.ts';
import { store, viewUs, wordsOf, type Target } from '../../../app/state/index.ts';
import type { MenuItem } from '../../../app/ui/index.ts';
import { componentOf, playedRoles, roles, switchCommands, type Role } from '../logic/roles.ts';

const moment = () =>
  [store().session.file.commands, viewUs(store().playback.getState()), store().world.actualTables] as const;

/** The roles that the user has at the time being viewed. */
export const currentRoles = (): Role[] => playedRoles(...moment());

export const useIsPlaying = (): boolean => useStore(store().playback, () => currentRoles().length > 0);

/** While a role is played, the page knows only what a component could. */
export function useRoleConcealment(): void {
  useEffect(() => {
    const update = (): void => store().concealment.setPlaying(currentRoles().length > 0);
    update();
    return store().playback.subscribe(update);
  }, []);
}

export async function switchRoles(changed: readonly Role[], isTaken: boolean): Promise<void> {
  for (const command of switchCommands(changed, isTaken, ...moment()))
    await store().actAndNotify(command, wordsOf(command), true);
}

export function switchItem(role: Role): MenuItem {
  const isPlayed = currentRoles().includes(role);
  const label = translate('roleMenu')(isPlayed ? 'handBack' : 'takeOver');
  return { id: role, label, onSelect: () => void switchRoles([role], !isPlayed) };
}

/** A shared cluster's page doesn't have the log that roles are read from. */
export function canPlay(): boolean {
  const { largeCluster, session, concealment } = store();
  return !largeCluster.exists && !session.isServed && !concealment.isChallenge;
}

/** The roles of a component, for its menu. */
export function roleItems({ kind, key }: Target): MenuItem[] {
  if (kind !== 'actor' || !canPlay()) return [];
  return roles
    .filter((role) => key.endsWith(`/${componentOf(role)}`))
    .flatMap((role): MenuItem[] => [
      ...(role === 'scheduler'
        ? []
        : [{ kind: 'label', id: `${role} name`, label: translate('roleMenu')(role) } as const]),
      switchItem(role),
    ]);
}
