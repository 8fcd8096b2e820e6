import type { Action, Block, GuideStep } from '../../../../app/guide/document/model.ts';
import { translate, type Language } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { lazy } from '../../../../app/ui/lazy.tsx';
import { fillAll } from '../../logic/values.ts';
import { fieldHelpTexts } from '../../text/index.ts';
import { textAt } from '../guide/document.ts';
import type { Player } from '../player/player.ts';
import { checklistBlock } from '../task-tests/Checklist.tsx';
import { BusyTerminal } from './BusyTerminal.tsx';
import { Changes } from './Changes.tsx';
import { Examples } from './Examples.tsx';
import { roundBlocks } from './Round.tsx';
import { wrongSelector } from '../../logic/wrong-selector.ts';
import './goal.css';

const GoalEditor = lazy(() => import('./GoalEditor.tsx').then((module) => module.GoalEditor), {
  needs: [fieldHelpTexts],
});

/** The editor has its room before its code has loaded. */
export function manifestBlock(player: Player, hint: Action | undefined, showsSolution: boolean): Block {
  const { id, manifest } = player.step!;
  const content = (
    <div className="goal-manifest" data-control>
      <GoalEditor
        key={id}
        player={player}
        manifest={fillAll(manifest!, player.visits.at(-1)!.values)}
        hint={hint}
        showsSolution={showsSolution}
      />
    </div>
  );
  return { kind: 'figure', content };
}

export const examplesBlock = (player: Player): Block => ({ kind: 'figure', content: <Examples player={player} /> });

export const busyBlock = (): Block => ({ kind: 'figure', content: <BusyTerminal /> });

/** Names a selector of the learner's that misses its pods. A challenge leaves that for the learner to find. */
export function selectorBlock(player: Player, language: Language): Block | undefined {
  if (player.lesson.isChallenge) return undefined;
  const { world } = store();
  const keys = world.between(player.visits.at(-1)!.us, Infinity).flatMap(({ isByUser, key }) => (isByUser ? key : []));
  const wrong = wrongSelector(world.tables, keys);
  return (
    wrong && {
      kind: 'feedback',
      tone: 'warn',
      text: translate('goal', language)(`selector.${wrong.reason}`, { ...wrong }),
    }
  );
}

/** What the guide shows once a goal is reached, until the learner goes on. */
export function solvedStep(player: Player, language: Language): GuideStep {
  const { at } = player.state.getState();
  const text = textAt(player, at, language);
  const own = player.visits[at]?.solvedBy?.flatMap((index) => text.step.solvedBy.slice(index, index + 1)) ?? [];
  return {
    id: `${at} solved`,
    isResult: true,
    title: translate('goal', language)('solved'),
    blocks: [
      text.step.solved
        ? {
            kind: 'paragraph',
            text: text.inline([...own.flatMap((one) => [...one, { text: ' ' }]), ...text.step.solved]),
          }
        : { kind: 'verdict', correct: true, text: text.plain(text.step.title) },
      ...roundBlocks(player),
      checklistBlock(player, true),
      {
        kind: 'figure',
        content: (
          <div className="goal-solved">
            <Changes player={player} />
          </div>
        ),
      },
    ],
  };
}
