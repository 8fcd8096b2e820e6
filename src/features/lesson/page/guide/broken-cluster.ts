import { translate, type Language } from '../../../../app/i18n/index.ts';
import type { Action } from '../../../../app/guide/document/model.ts';
import { commandMayWrite, isPast, store } from '../../../../app/state/index.ts';
import { finalTaskOf } from '../../logic/challenge.ts';
import type { Player } from '../player/player.ts';

/** The last moment before the learner changed anything. By then, the problem's effects have been recorded. */
function brokenUs({ visits }: Player): number {
  const startUs = visits[0]!.us;
  const { commands } = store().session.file;
  const change = commands.find(({ atUs, command }) => atUs >= startUs && commandMayWrite(command));
  return (change?.atUs ?? startUs) - 1;
}

/** After a challenge is solved, switches the stage between the cluster as it was broken and as it is now. */
export function brokenClusterAction(player: Player, language: Language): Action | undefined {
  const { lesson, step } = player;
  const { at, answers } = player.state.getState();
  if (!lesson.isChallenge || player.isBehind || at <= finalTaskOf(lesson)) return undefined;
  // The broken cluster would answer the question about the cause.
  if (step!.choices && !(step!.id in answers)) return undefined;
  const t = translate('lesson', language);
  return isPast(store().playback.getState())
    ? { label: t('showRepaired'), run: () => store().toPresent() }
    : { label: t('showBroken'), run: () => store().seek(brokenUs(player)) };
}
