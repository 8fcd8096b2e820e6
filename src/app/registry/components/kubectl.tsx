import { useStore } from 'zustand';
import { STORM_ACTOR } from '../../../protocol/index.ts';
import { viewUs } from '../../state/index.ts';
import type { NowProps, ComponentDescriptor } from './descriptor.ts';
import { useAppStore } from './use-app-store.ts';

/** How long the last command stays on the card. */
const RECENT_US = 60_000_000;

/** The arguments of the user's last kubectl command. Only the verb if a control ran it, since a notice has the line. */
function Now({ role }: NowProps) {
  const { marks, playback, session, activity } = useAppStore();
  const last = useStore(playback, (state) => {
    const nowUs = viewUs(state);
    const mark = state.done > 0 ? marks.lastAct(nowUs) : undefined;
    const isRecent = mark && mark.actor !== STORM_ACTOR && nowUs - mark.atUs < RECENT_US;
    const words = isRecent && /^(?:kubectl|k) (.*)/.exec(mark.method)?.[1];
    if (!words) return '';
    const command = session.file.commands.findLast(({ atUs }) => atUs <= mark.atUs)?.command;
    const isFromControl = command?.type === 'kubectl' && command.experiment === undefined;
    return isFromControl && activity.current.kind === 'sandbox' ? words.split(' ')[0]! : words;
  });
  return last === '' ? role : <span className="mono card__command">{last}</span>;
}

export const kubectl: ComponentDescriptor = {
  id: 'kubectl',
  textKey: 'kubectl',
  place: 'above',
  always: true,
  unbreakable: true,
  Now,
};
