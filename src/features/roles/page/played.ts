import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { PlayedCards } from '../../../app/stage/layout/played.ts';
import { played } from '../../../app/stage/played-cards.ts';
import { requestFocus } from '../../../app/ui/pending-focus.ts';
import { translate } from '../../../app/i18n/index.ts';
import { store, viewUs, wordsOf, type Target } from '../../../app/state/index.ts';
import type { MenuItem } from '../../../app/ui/index.ts';
import { componentOf, playedRoles, roles, switchCommands, turnStartUs, type Role } from '../logic/roles.ts';

const moment = () =>
  [store().session.file.commands, viewUs(store().playback.getState()), store().world.actualTables] as const;

/** The roles that the user has at the time being viewed. */
export const currentRoles = (): Role[] => playedRoles(...moment());

export const useIsPlaying = (): boolean => useStore(store().playback, () => currentRoles().length > 0);

/** A role is played at real time. */
export const REAL_TIME = { type: 'direct', direction: { cues: [], restSpeed: 1 } } as const;

/** The turn that the user has just ended, until they go on. `commands` is the length of the log after it. */
export const endedTurn = createStore<
  { readonly fromUs: number; readonly toUs: number; readonly commands: number } | undefined
>()(() => undefined);

export const useHasHandedBack = (): boolean => useStore(endedTurn) !== undefined;

function cardsOf(taken: readonly Role[]): PlayedCards | undefined {
  if (taken.length === 0) return undefined;
  const { world } = store();
  const nodes = world.machinesByRole.keys('worker').length;
  const sets = world.byResource
    .keys('replicasets')
    .filter((key) => !key.includes('/kube-system/') && world.object(key)!.object.spec.replicas > 0);
  const counts = {
    nodes: taken.includes('node') ? nodes : 0,
    sets: taken.includes('replicaset') ? sets.length || 1 : 0,
  };
  return Object.fromEntries(
    taken.map((role) => [componentOf(role), role === 'scheduler' ? { nodes, sets: 0 } : counts]),
  );
}

/** Gives the stage the played cards. Meanwhile the page knows only what a component could, unless a step shows a link. */
export function useRolesOnStage(): void {
  useEffect(() => {
    const { playback, highlight, concealment, session, activity } = store();
    const update = (): void => {
      const [cards, before] = [cardsOf(currentRoles()), played.getState().cards];
      if (JSON.stringify(cards) !== JSON.stringify(before)) played.setState({ cards });
      // After a reload, the clock would race until the guide's code has loaded.
      if (cards && !before && activity.current.lesson === undefined) session.advise(REAL_TIME);
      if (endedTurn.getState()?.commands !== session.file.commands.length) endedTurn.setState(undefined, true);
      concealment.setPlaying(cards !== undefined && !highlight.getState().shown.some((name) => /^link\b/.test(name)));
    };
    update();
    const stops = [playback.subscribe(update), highlight.subscribe(update)];
    return () => stops.forEach((stop) => stop());
  }, []);
}

export async function switchRoles(changed: readonly Role[], isTaken: boolean): Promise<void> {
  const endsTurn = !isTaken && currentRoles().every((role) => changed.includes(role));
  requestFocus();
  // The inspector would cover what the guide says about the role.
  store().selection.getState().select(null);
  for (const command of switchCommands(changed, isTaken, ...moment()))
    if ((await store().actAndNotify(command, wordsOf(command), true))?.exitCode !== 0) return;
  const log = store().session.file.commands;
  if (endsTurn) endedTurn.setState({ fromUs: turnStartUs(log), toUs: log.at(-1)!.atUs, commands: log.length }, true);
}

function switchItem(role: Role): MenuItem {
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
