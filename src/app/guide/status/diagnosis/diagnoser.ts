// Says why requests fail or pods are in trouble. It loads with its text when `needsDiagnosis` first finds something.
import { findMistakes } from '../../../../diagnosis/mistakes.ts';
import type { Mistake } from '../../../../diagnosis/model.ts';
import { withoutLines, wordsOf } from '../../../../diagnosis/words.ts';
import { type Language, translate } from '../../../i18n/index.ts';
import { currentNamespace, store } from '../../../state/index.ts';
import type { Action, Block } from '../../document/model.ts';
import { mayBeChallenge } from '../challenge.ts';
import { isOthers } from '../../../state/queries/classmates.ts';
import type { StatusFacts } from '../facts.ts';
import { isImported } from '../imported.ts';
import { isOverloadEffect, loadStatus, type LoadStatus } from '../load/load-status.ts';
import { diagnose, type ClusterProblem } from './diagnose.ts';
import { explain, type Explanation } from './explain.ts';
import { clusterAt, importedFiles, isBehind, isOnlyMissing, keysOf, sayIn } from './page-cluster.ts';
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
  readonly load?: LoadStatus | undefined;
  /** The mistakes that are behind none of the problems, and whether one is in an object that the latest action wrote. */
  readonly notes?: { readonly blocks: readonly Block[]; readonly areNew: boolean };
}

/** Everything in a problem that its explanation can mention. */
const namesIn = ({ signs: { key, values, detail }, requests, because }: ClusterProblem): string =>
  JSON.stringify([key, values, detail, requests, because && namesIn(because)]);

const MAX_NOTES = 3;

function mistakesAt({ nowUs }: StatusFacts): Mistake[] {
  const { world, largeCluster, isInClass, session } = store();
  if (largeCluster.exists) return [];
  // Only an import that runs as an app has DNS on its control plane.
  const isApp = session.file.topology.dns === 'control-plane';
  const files = isImported() ? (importedFiles.getState() ?? { hasInventedNodes: isApp, isCopy: !isApp }) : undefined;
  return findMistakes(clusterAt(store(), nowUs, files)).filter(
    (one) => keysOf(one).some(world.filter.shows) && !(isInClass && isOthers(JSON.stringify(one), currentNamespace())),
  );
}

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
  const found = await diagnose(store(), facts);
  const mistakes = mistakesAt(facts);
  const problems = found
    .filter((problem) => !store().isInClass || !isOthers(namesIn(problem), currentNamespace()))
    .map((problem) => explain(problem, { store: store(), facts, language, mistakes }))
    .map((one) => ({
      ...one,
      isOverloadEffect: isOverloadEffect(one),
      offers: offersOf(one, facts, language),
      fix: facts.isPast ? undefined : fixOf(one, language),
      comesFirst: !one.isOwnLimit && (one.cause !== 'image' || !!one.undo) && one.cause !== 'unknownImage',
    }));
  const others = mistakes.filter(
    (one) => !problems.some((problem) => problem.mistake === one || (isOnlyMissing(one) && isBehind(one, problem))),
  );
  const areNew = others.flatMap(keysOf).some((key) => facts.actions.at(-1)?.subjects.includes(key));
  return {
    problems,
    load: loadStatus(problems, facts, language),
    notes: { blocks: notesOn(others, language), areNew },
  };
}

/** Keeps a diagnosis up to date. It runs one at a time, because each may have to wait for the host. */
export class Diagnoser {
  private readonly show: (diagnosis: Diagnosis | undefined) => void;
  private wanted: readonly [StatusFacts, Language] | undefined;
  private isRunning = false;

  constructor(show: Diagnoser['show']) {
    this.show = show;
  }

  /** Without facts, there is no trouble. */
  update(facts: StatusFacts | undefined, language: Language): void {
    this.wanted = facts && [facts, language];
    if (facts) return void this.run();
    this.show(undefined);
  }

  private async run(): Promise<void> {
    const { wanted } = this;
    if (this.isRunning || !wanted) return;
    this.isRunning = true;
    const diagnosis = await diagnosisOf(...wanted).finally(() => (this.isRunning = false));
    if (!this.wanted) return;
    this.show(diagnosis);
    if (this.wanted !== wanted) await this.run();
  }
}
