import { useMemo, useState } from 'react';
import { groupBy } from '../../../protocol/collections.ts';
import { GlossaryDialog } from '../../guide/glossary/GlossaryDialog.tsx';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { noteQuestion } from '../../state/navigation/asked-question.ts';
import { openRail } from '../column/panes.ts';
import type { Choice } from './choice.ts';
import { ChoiceText, NoAnswer } from './ChoiceText.tsx';
import { createFinder } from './find.ts';
import { learningChoices, withFeatureChoices } from './learning-choices.ts';
import { useAnswers } from './useAnswers.ts';

/** Learn has the course right below, so it lists only the best of each kind. */
const MOST_OF_A_KIND = 2;

interface AskResultsProps {
  readonly query: string;
  readonly onAsk: (question: string) => void;
}

/** What Learn's box finds: the palette's answers, lessons, steps and terms. Without a query, it lists the questions. */
export function AskResults({ query, onAsk }: AskResultsProps) {
  const { t } = useTexts('search');
  const language = useLanguage();
  const answers = useAnswers(language);
  const [term, setTerm] = useState<string>();
  const find = useMemo(() => {
    const all = withFeatureChoices(learningChoices(language, setTerm), language);
    return createFinder([...answers.choices, ...all.filter(({ group }) => group === 'lesson' || group === 'term')]);
  }, [answers, language]);
  const topics = groupBy(
    answers.choices.filter(({ topic }) => topic),
    ({ topic }) => topic!,
  );
  const sections =
    query === ''
      ? [...topics].map(([title, choices]) => ({ id: title, title, choices }))
      : find(query).map(({ id, choices }) => ({
          id,
          title: t(`groups.${id}`),
          choices: choices.slice(0, MOST_OF_A_KIND),
        }));
  const choose = (choice: Choice): void => {
    noteQuestion(query, () => openRail('learn'));
    choice.run();
  };
  const line = (choice: Choice) => (
    <button
      key={choice.id}
      type="button"
      className="palette__line"
      onClick={() => (query ? choose(choice) : onAsk(choice.label))}
    >
      {query ? <ChoiceText choice={choice} /> : choice.label}
    </button>
  );
  return (
    <div className="card ask__results">
      <NoAnswer query={query} results={sections} answers={answers} />
      {sections.map(({ id, title, choices }) => (
        <section key={id} aria-label={title}>
          <h3 className="palette__heading">{title}</h3>
          {choices.map(line)}
        </section>
      ))}
      {term !== undefined && <GlossaryDialog initialQuery={term} onClose={() => setTerm(undefined)} />}
    </div>
  );
}
