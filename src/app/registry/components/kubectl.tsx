import { useStore } from 'zustand';
import { STORM_ACTOR } from '../../../protocol/index.ts';
import { viewUs } from '../../state/index.ts';
import { lastOwnAct } from '../../state/classmates.ts';
import type { NowProps, ComponentDescriptor } from './descriptor.ts';
import { useAppStore } from './use-app-store.ts';

/** How long the last command stays on the card. */
const RECENT_US = 60_000_000;

/** The arguments of the user's last kubectl command. Only the verb while a notice has the line. */
function Now({ role }: NowProps) {
  const store = useAppStore();
  const { playback, notices, highlight, world } = store;
  const listed = useStore(highlight, ({ listedAction }) => listedAction);
  // A lesson's own commands aren't the user's.
  const fromUs = useStore(highlight, ({ stepFromUs = 0, setupUntilUs = 0 }) => Math.max(stepFromUs, setupUntilUs));
  const last = useStore(playback, (state) => {
    const nowUs = viewUs(state);
    // An action's first number is on this card, so its command stays as long as the number does.
    const action = world.get('actions', String(listed));
    const isNumbered = action?.steps[0]?.actors[0] === 'users/kubectl';
    const mark = state.done > 0 ? lastOwnAct(store, isNumbered ? action.atUs : nowUs) : undefined;
    if (isNumbered && mark?.atUs !== store.marks.lastAct(action.atUs)?.atUs) return '';
    const isOwn = mark && mark.actor !== STORM_ACTOR && !mark.params['isSetup'];
    const isRecent = isOwn && mark.atUs >= fromUs && (isNumbered || nowUs - mark.atUs < RECENT_US);
    return isRecent ? (/^(?:kubectl|k) (.*)/.exec(mark.method)?.[1] ?? '') : '';
  });
  const isNoticed = useStore(notices, (state) => state.notices.some(({ code }) => code === `kubectl ${last}`));
  return last === '' ? role : <span className="mono component__command">{isNoticed ? last.split(' ')[0] : last}</span>;
}

export const kubectl: ComponentDescriptor = {
  id: 'kubectl',
  textKey: 'kubectl',
  place: 'above',
  always: true,
  unbreakable: true,
  Now,
};
