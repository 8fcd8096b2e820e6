// The parts of the guide that show actions.
import type { ActionRecord } from '../../../../protocol/index.ts';
import { translate, type Language } from '../../../i18n/index.ts';
import { compact, type Block } from '../../document/model.ts';
import { voiceFor, wordsOfAction, nameForViewer } from '../choose.ts';
import type { StatusFacts } from '../facts.ts';
import { actionName, stepOf } from '../../../stage/account/names.ts';
import { isInRounds } from '../../../stage/account/steps.ts';
import { OtherActions } from './OtherActions.tsx';
import { Steps } from './Steps.tsx';
import { stepsOf } from './waits.ts';

/** The list "What happened". It gets the action's name as a heading, unless that is the `eyebrow` above it. */
export function stepBlocks(action: ActionRecord, facts: StatusFacts, language: Language, eyebrow?: string): Block[] {
  const voice = voiceFor(action, facts, language);
  const steps = stepsOf(action, facts, voice);
  const name = facts.student ? nameForViewer(action, facts, language) : actionName(action, voice);
  const [created = 0, deleted = 0] = [stepOf(action, 'created')?.count, stepOf(action, 'deleted')?.count];
  const totals = { created, deleted };
  const content = (
    <Steps
      action={action.id}
      kind={action.kind}
      steps={steps}
      heading={name === eyebrow ? undefined : name}
      line={action.line}
      isGrowing={!action.result}
    />
  );
  return compact<Block>(
    steps.length > 0 && { kind: 'figure', content, id: `steps ${action.id}` },
    isInRounds(action) && { kind: 'note', text: translate('account', language)('rounds', totals) },
    action.isShared && { kind: 'note', text: translate('account', language)('shared') },
  );
}

/** Buttons for the actions that are in progress, or for those that have a result. */
export function otherActionsBlock(
  which: 'open' | 'earlier',
  actions: readonly ActionRecord[],
  { facts, language, onSelect }: { facts: StatusFacts; language: Language; onSelect: (id: number) => void },
): Block | false {
  const others = actions.map((action) => ({
    id: action.id,
    name: nameForViewer(action, facts, language),
    title: wordsOfAction(action, facts, language).title,
  }));
  const label = translate('account', language)(which);
  const content = <OtherActions label={label} actions={others} isOpen={which === 'open'} onSelect={onSelect} />;
  return others.length > 0 && { kind: 'figure', content, id: `${which} ${others.map(({ id }) => id).join()}` };
}
