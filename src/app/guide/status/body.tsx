// Chooses what is below the sentences: the steps, one notice or offer, or both.
import { translate } from '../../i18n/index.ts';
import { contributions } from '../../feature-api/index.ts';
import { isTerminalBusy, store } from '../../state/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { isFailingCall, isOnlyGuessedAt, workloadCalls } from '../../state/queries/calls.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { compact, paragraphs, type Block } from '../document/model.ts';
import { isOwnNamespaceEmpty } from './choose.ts';
import type { StatusDocument } from './model.ts';
import { confirmation, reinstatement } from './footer/remedy.ts';
import { isApiDown } from './outage-words.ts';
import { stopActions } from './rewinds.ts';
import { stepListOf, toldAction, type Situation } from './situation.ts';
import { changesOf, winningDrain } from './zero/words.ts';

const StandInOffer = lazy(() => import('../../kit/stand-ins/StandInOffer.tsx').then((module) => module.StandInOffer));

const command = (line: string): Block => ({ kind: 'command', line, run: () => store().offerLine(line, true) });

/** The one thing that the user is asked to do, if it takes more than a button. */
function taskOf({ topic, picked, facts, language }: Situation): Block[] {
  const t = translate('status', language);
  const { setup, retry, invitesPull, isPast } = facts;
  if (topic === 'summary' && isOwnNamespaceEmpty(facts))
    return [command('kubectl create deployment web --image=nginx --replicas=2')];
  if (invitesPull && !isPast) return [{ kind: 'actions', actions: stopActions(language) }];
  if (retry && !retry.fault && picked.showsHint) return [{ kind: 'hint', text: t('retry.hint') }];
  // The command that is running may be this very step.
  if (!setup || !/^(setup|news)$/.test(topic) || isTerminalBusy(store().transcript.getState())) return [];
  const text = t(`setup.${setup.step === 'init' ? 'initHa' : 'joinControlPlane'}`);
  return [command(setup.line), ...(setup.several ? [{ kind: 'note', text } as const, command(setup.several)] : [])];
}

/** What won "Get it to zero", unless the sentences explain that. */
function solutionOf({ facts: { retry }, language }: Situation): StatusDocument['body'] {
  if (retry?.outcome !== 'won' || winningDrain(retry)) return undefined;
  const notice = changesOf(retry, language).map(({ text, isCommand }): Block =>
    isCommand ? { kind: 'command', line: text } : { kind: 'note', text },
  );
  return { notice };
}

/** Kubernetes' own message about a problem, and the command that shows more. The footer has the one that fixes it. */
function evidenceOf(situation: Situation): Block[] {
  const { problem, load, action, culprit, hasPanels, facts, language } = situation;
  if (!hasPanels) return [];
  const offers = problem?.offers.filter(
    (block) => block.kind !== 'actions' && !(block.kind === 'command' && problem.fix && block.line === problem.undo),
  );
  const canRun = !facts.isPast && !isApiDown(facts);
  const remedy = canRun && (confirmation(culprit ?? action, situation) ?? reinstatement(language));
  return compact<Block>(
    ...paragraphs(remedy ? translate('stalls', language)('command', { label: remedy.label }) : undefined),
    remedy && command(remedy.line),
    ...(offers ?? []),
    !!load?.line && command(load.line),
  );
}

/** Says why users are answered although a lost pod makes a call fail. The diagnosis says that of its own problems. */
function guessNoteOf({ topic, action, facts, language }: Situation): Block[] {
  const isOfNode = topic === 'action' && action?.subjects[0]?.startsWith('nodes/');
  if (!isOfNode || facts.users !== 'served' || facts.hidesNames) return [];
  const calls = workloadCalls(store().world, facts.nowUs);
  const call = calls.find((one) => isFailingCall(one) && isOnlyGuessedAt(store().world, calls, one.from));
  return call ? [{ kind: 'note', text: translate('stalls', language)('guessed', { name: nameIn(call.from) }) }] : [];
}

/**
 * The user's task, or else the steps under the first notice that matters more than they do. The other notices and the
 * `rest` of the sentences are the details, which take that place when the user asks for them.
 */
export function bodyOf(
  situation: Situation,
  rest: readonly string[],
): { readonly body: StatusDocument['body']; readonly hasDetails: boolean } {
  const { topic, problem, notes, picked, facts, language } = situation;
  if (topic === 'verdict') return { body: solutionOf(situation), hasDetails: false };
  const action = toldAction(situation);
  const list = action && action.kind !== 'fault' ? stepListOf(action, facts, language) : undefined;
  const problems = facts.isPast ? [] : (facts.imageProblems ?? []);
  const standIn: Block[] =
    problems.length > 0 ? [{ kind: 'figure', content: <StandInOffer problems={problems} /> }] : [];
  const isStandInFirst =
    problems.length > 0 && (topic === 'problem' ? !problem?.comesFirst : topic === 'news' || !list);
  const notices: readonly (readonly [blocks: readonly Block[], leads: unknown])[] = [
    [taskOf(situation), true],
    [evidenceOf(situation), !isStandInFirst && (!list || (topic === 'problem' && problem?.logLine))],
    [standIn, isStandInFirst],
    [guessNoteOf(situation), true],
    [notes?.blocks ?? [], !list || (notes?.areNew && action === facts.actions.at(-1) && action?.result)],
    [contributions('statusNotice').flatMap((notice) => notice()), !list],
  ];
  const notice = notices.find(([blocks, leads]) => blocks.length > 0 && leads)?.[0];
  const others = notices.flatMap(([blocks]) => (blocks === notice ? [] : blocks));
  const hasDetails = rest.length + others.length > 0;
  if (picked.showsDetails && hasDetails)
    return { body: { notice: [...paragraphs(rest.join(' ')), ...(notice ?? []), ...others] }, hasDetails };
  const isTask = notice === notices[0]![0];
  return { body: list && !isTask ? { ...list, lead: notice } : notice && { notice }, hasDetails };
}
