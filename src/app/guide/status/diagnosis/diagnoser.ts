// Says why requests fail or pods are in trouble. It loads with its text when `needsDiagnosis` first finds something.
import { keysOf } from '../../../../diagnosis/cluster.ts';
import type { Mistake } from '../../../../diagnosis/model.ts';
import { withoutLines, wordsOf } from '../../../../diagnosis/words.ts';
import { type Language, translate } from '../../../i18n/index.ts';
import { currentNamespace, store } from '../../../state/index.ts';
import type { Action, Block } from '../../document/model.ts';
import { mayBeChallenge } from '../challenge.ts';
import { isOthers } from '../../../state/queries/classmates.ts';
import type { StatusFacts } from '../facts.ts';
import { isOverloadEffect, loadStatus, type LoadStatus } from '../load/load-status.ts';
import { isApiDown } from '../outage-words.ts';
import { type ClusterProblem, diagnoseWithRequests } from './diagnose.ts';
import { explain, type Explanation, isOnlyMissing } from './explain.ts';
import { sayIn } from './page-cluster.ts';
import { fixOf, offersOf } from './offers.tsx';

/** A problem, with what the status needs to rank it and to show it. */
export interface KnownProblem extends Explanation {
  readonly isOverloadEffect: boolean;
  /** Its commands, its view and its lesson. */
  readonly offers: readonly Block[];
  /** The change that ends it. */
  readonly fix?: Action | undefined;
  /** Whether a stand-in wouldn't fix it. Its offers then come before that of a stand-in. */
  readonly comesFirst: boolean;
}

/** What is wrong at one time: the problems, the most important first, and how the pods cope with their load. */
export interface Diagnosis {
  readonly problems: readonly KnownProblem[];
  /** Pods that have restarted, and work for now. The guide doesn't show them. */
  readonly recovered?: readonly KnownProblem[];
  readonly load?: LoadStatus | undefined;
  /** The mistakes that are behind none of the problems, and whether one is in an object that the latest action wrote. */
  readonly notes?: { readonly blocks: readonly Block[]; readonly areNew: boolean };
}

/** Everything in a problem that its explanation can mention. */
const namesIn = ({ signs: { key, values, detail }, requests, because }: ClusterProblem): string =>
  JSON.stringify([key, values, detail, requests, because && namesIn(because)]);

const MAX_NOTES = 3;

function notesOn(mistakes: readonly Mistake[], language: Language): Block[] {
  const notes = mistakes.slice(0, MAX_NOTES).map((mistake): Block => {
    const words = wordsOf(mistake, sayIn(language));
    return {
      kind: 'feedback',
      tone: mistake.assumes ? 'warn' : 'bad',
      text: `**${words.title}** ${withoutLines(words)}`,
    };
  });
  const more = mistakes.length - MAX_NOTES;
  return more > 0
    ? [...notes, { kind: 'note', text: translate('diagnosis', language)('moreMistakes', { more }) }]
    : notes;
}

export async function diagnosisOf(facts: StatusFacts, language: Language): Promise<Diagnosis> {
  if (mayBeChallenge(store().session.file)) return { problems: [] };
  const found = await diagnoseWithRequests(store(), facts);
  const isOwn = (names: string): boolean => !store().isInClass || !isOthers(names, currentNamespace());
  const mistakes = found.mistakes.filter(
    (one) => keysOf(one).some(store().world.filter.shows) && isOwn(JSON.stringify(one)),
  );
  const all = found.problems
    .filter((one) => isOwn(namesIn(one)))
    .map((one) => ({ ...one, effects: one.effects?.filter((effect) => isOwn(namesIn(effect))) }))
    .map((problem) => explain(problem, { store: store(), facts, language, mistakes }))
    .map((one) => (isApiDown(facts) ? { ...one, command: undefined, undo: undefined, edit: undefined } : one))
    .map((one) => ({
      ...one,
      isOverloadEffect: isOverloadEffect(one),
      offers: offersOf(one, facts, language),
      fix: facts.isPast ? undefined : fixOf(one, language),
      comesFirst: !one.isOwnLimit && (one.cause !== 'image' || !!one.undo) && one.cause !== 'unknownImage',
    }));
  const problems = all.filter(({ hasRecovered }) => !hasRecovered);
  const told = problems.flatMap((one) => [one.mistake, ...one.mistakes.filter(isOnlyMissing)]);
  const others = found.ofObjects.filter((one) => mistakes.includes(one) && !told.includes(one));
  const areNew = others.flatMap(keysOf).some((key) => facts.actions.at(-1)?.subjects.includes(key));
  return {
    problems,
    recovered: all.filter(({ hasRecovered }) => hasRecovered),
    load: loadStatus(problems, facts, language),
    notes: { blocks: notesOn(others, language), areNew },
  };
}
