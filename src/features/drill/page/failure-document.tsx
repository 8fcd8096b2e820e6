import { showLesson } from '../../lesson/page/startup.ts';
import { findEntry } from '../../lesson/page/index.ts';
import { distinct, worstFirst } from '../logic/collections.ts';
import { causeOf, foldFailures, harmedIn, isHarmless, type DrillProblem, problemsIn } from '../logic/problems.ts';
import { effectOf, failureText, notesOf, remedyOf, someOf, type Told } from '../logic/sentences.ts';
import type { Advice, DrillResults, FailureOutcome } from '../logic/types.ts';
import { type Action, type Block, compact, type GuideDocument } from '../../../app/guide/document/model.ts';
import type { Language, Translate } from '../../../app/i18n/index.ts';
import { AdviceCard } from './AdviceCard.tsx';
import { LESSONS, namerOf, readable, say } from './labels.ts';
import { openFailure, showOverview } from './page-drill.ts';
import { playFailure } from './visit.ts';

export interface ShownFailure {
  readonly t: Translate<'drill'>;
  readonly language: Language;
  readonly results: DrillResults;
  readonly outcome: FailureOutcome;
  /** The workload that the user chose, which comes first. */
  readonly workload: string | undefined;
  readonly isOutdated: boolean;
}

function titleOf(t: Translate<'drill'>, outcome: FailureOutcome): string {
  const [out, degraded] = [harmedIn(outcome, 'outage').length, harmedIn(outcome, 'degraded').length];
  if (outcome.dataLoss) return say('headline.dataLoss', { count: outcome.dataLoss.length });
  if (out > 0) return t('shown.outage', { count: out });
  if (degraded > 0) return t('shown.degraded', { count: degraded });
  return t(outcome.blocked ? 'shown.blocked' : 'shown.none');
}

/** Each workload with what happens to it, and then its tested change or else what can be done. */
function problemBlocks({ results, isOutdated }: ShownFailure, problems: readonly DrillProblem[]): Block[] {
  const nameOf = namerOf(results.plan);
  const told: Told = new Map();
  const seen = new Set<Advice | string>();
  const isNew = (item: Advice | string): boolean => !seen.has(item) && Boolean(seen.add(item));
  return problems.flatMap((problem) => {
    const cause = causeOf(problem);
    const { advice, options } = remedyOf(say, problem, results.advice, told);
    const note = options ?? (advice.length === 0 && say(`cause.${cause}.text`));
    const cards = advice.filter(isNew).map((one): Block => {
      return { kind: 'figure', content: <AdviceCard key={one.fix.after} similar={[one]} canApply={!isOutdated} /> };
    });
    return compact<Block>(
      {
        kind: 'paragraph',
        text: `${say(`cause.${cause}.has`, { name: nameOf(problem.workload) })} ${effectOf(say, problem)}`,
      },
      ...cards,
      note !== false && isNew(note) && { kind: 'note', text: note },
    );
  });
}

const lessonActions = ({ t, language }: ShownFailure, problems: readonly DrillProblem[]): Action[] =>
  distinct(problems.flatMap(({ finding }) => (finding && findEntry(LESSONS[finding.cause])) ?? [])).map(
    ({ id, title }) => ({
      label: t('lesson', { title: title[language] }),
      run: () => showLesson(id),
    }),
  );

/** The guide while the stage shows one failure. */
export function failureDocument(shown: ShownFailure): Pick<GuideDocument, 'eyebrow' | 'step' | 'back' | 'next'> {
  const { t, results, outcome, workload } = shown;
  const groups = foldFailures(results.outcomes);
  const index = groups.findIndex((group) => group.includes(outcome));
  const same = isHarmless(outcome) ? [] : (groups[index] ?? []).filter((one) => one !== outcome);
  const following = groups[index + 1]?.find((one) => !isHarmless(one));
  const problems = worstFirst(problemsIn(outcome), (problem) => [Number(problem.workload === workload)]);
  const notes = [
    ...notesOf(say, readable(t, outcome), namerOf(results.plan)),
    ...(same.length > 0
      ? [
          say('sections.same', {
            names: someOf(
              say,
              same.map((one) => failureText(say, one)),
            ),
          }),
        ]
      : []),
  ];
  const blocks = compact<Block>(
    ...problemBlocks(shown, problems),
    isHarmless(outcome) && { kind: 'paragraph', text: t('shown.harmless') },
    notes.length > 0 && { kind: 'list', items: notes },
    { kind: 'note', text: t('shown.copy') },
    {
      kind: 'actions',
      actions: [{ label: t('shown.play'), run: () => playFailure(outcome) }, ...lessonActions(shown, problems)],
    },
  );
  return {
    eyebrow: `${say('title')} · ${failureText(say, outcome)}`,
    step: { id: `${outcome.kind} ${outcome.target}`, title: titleOf(t, outcome), blocks },
    back: { label: t('all'), run: () => void showOverview() },
    next: { label: t('next'), run: following && (() => void openFailure(following)) },
  };
}
