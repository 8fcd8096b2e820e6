import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { formatVirtual, translate } from '../../../../app/i18n/index.ts';
import { store, viewUs, wordsOf } from '../../../../app/state/index.ts';
import type { LoggedCommand } from '../../../../protocol/index.ts';
import './moments.css';

/** A command is shown this long after it was given, so that its output and first effects can be seen. */
const EFFECT_US = 3_000_000;
const MOST_CHARACTERS = 1_000;

/** A step that the student reached, or a command that they gave. */
export interface Moment {
  readonly atUs: number;
  readonly text: string;
  readonly isStep: boolean;
}

/** A command in full, because a mistake can be anywhere in it. Only a pasted file is shortened. */
function textOf(command: LoggedCommand['command']): string {
  if (command.type === 'editor') return translate('lesson')(command.text === null ? 'editor.closed' : 'editor.saved');
  const input = command.type === 'terminal' && !command.close ? command.input.trim() : '';
  if (input === '') return wordsOf(command);
  return input.length > MOST_CHARACTERS ? `${input.slice(0, MOST_CHARACTERS)}…` : input;
}

export const commandMoments = (commands: readonly LoggedCommand[]): Moment[] =>
  commands.flatMap(({ atUs, command }) =>
    command.type === 'fetched' ? [] : { atUs, text: textOf(command), isStep: false },
  );

/** The moment that the stage shows. It follows the timeline. */
export function useShownMoment(moments: readonly Moment[], endUs: number) {
  // Several moments can have the same time.
  const [chosen, setChosen] = useState(0);
  const shownUs = (index: number): number => {
    const { atUs = 0, isStep = true } = moments[index] ?? {};
    return isStep ? atUs : Math.max(atUs, Math.min(atUs + EFFECT_US, (moments[index + 1]?.atUs ?? endUs) - 1));
  };
  const current = useStore(store().playback, (playback) =>
    viewUs(playback) === shownUs(chosen) ? chosen : moments.findLastIndex(({ atUs }) => atUs <= viewUs(playback)),
  );
  return { current, go: (index: number): void => (setChosen(index), store().seek(shownUs(index))) };
}

/** Like `useShownMoment`, but starts at the first moment, with the terminal open. */
export function useCurrentMoment(moments: readonly Moment[], endUs: number) {
  const startUs = moments[0]?.atUs;
  useEffect(() => {
    store().settings.getState().change({ railTab: '', drawerOpen: true, drawerPanel: 'terminal' });
    if (startUs !== undefined) store().seek(startUs);
  }, [startUs]);
  return useShownMoment(moments, endUs);
}

interface MomentsProps {
  readonly label: string;
  readonly moments: readonly Moment[];
  readonly current: number;
  readonly go: (index: number) => void;
}

/** The steps and commands of a replay. Selecting one shows it on the stage. */
export function Moments({ label, moments, current, go }: MomentsProps) {
  const list = useRef<HTMLOListElement>(null);
  // A replay opens at its end and then seeks to its start. That must not scroll the text above the list away.
  const hasStarted = useRef(false);
  useEffect(() => {
    if (hasStarted.current && current > 0) list.current?.children[current]?.scrollIntoView({ block: 'nearest' });
    hasStarted.current ||= current < moments.length - 1;
  }, [current, moments.length]);
  return (
    <ol ref={list} className="replay-moments" aria-label={label}>
      {moments.map(({ atUs, text, isStep }, index) => (
        <li key={index}>
          <button type="button" aria-current={index === current ? 'step' : undefined} onClick={() => go(index)}>
            <span>{formatVirtual(atUs).slice(0, -4).replace(/^00:/, '')}</span>
            {isStep ? <b>{text}</b> : <code>{text}</code>}
          </button>
        </li>
      ))}
    </ol>
  );
}
