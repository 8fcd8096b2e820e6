import { useStore } from 'zustand';
import { translate, useTexts, type Language } from '../../../i18n/index.ts';
import { contributions } from '../../../registry/feature/index.ts';
import { store } from '../../../state/index.ts';
import { compact, type Action, type Block } from '../../document/model.ts';
import type { StatusFacts } from '../facts.ts';
import type { Explanation } from './explain.ts';
import { isShown, showView } from './follow.ts';
import './diagnosis.css';

export const courses = () => contributions('course').flatMap((course) => course.current() ?? []);

function OpensViews() {
  const { t } = useTexts('diagnosis');
  const { opensViews, change } = useStore(store().settings);
  return (
    <label className="diagnosis__setting">
      <input type="checkbox" checked={opensViews} onChange={({ target }) => change({ opensViews: target.checked })} />
      {t('opensViews')}
    </label>
  );
}

/** The command, the view and the lesson for a problem, and then the `others`. */
export function offersOf(
  explanation: Explanation,
  others: readonly Block[],
  { isPast }: StatusFacts,
  language: Language,
): Block[] {
  const views = translate('views', language);
  const { detail, command: line, view } = explanation;
  const [lesson] = courses().flatMap(({ find }) => find(explanation.lesson, language) ?? []);
  const actions = compact<Action>(
    !isShown(explanation) && {
      label: views('open', { figure: views(`figure.${view.name}`) }),
      run: () => showView(explanation),
    },
    lesson && { label: translate('diagnosis', language)('lesson', { title: lesson.title }), run: lesson.open },
  );
  return compact<Block>(
    // Running a command in the past would start another future.
    { kind: 'command', line, ...(!isPast && { run: () => store().offerLine(line, true) }) },
    actions.length > 0 && { kind: 'actions', actions },
    !!detail && { kind: 'figure', content: <p className="guide__note diagnosis__detail">{detail}</p> },
    ...others,
    view.name !== 'cluster' && { kind: 'figure', content: <OpensViews /> },
  );
}

const MAX_OTHERS = 3;

/** Lists the problems that the headline isn't about. */
export function othersOf(others: readonly Explanation[], choose: (id: string) => void, language: Language): Block[] {
  const actions = others
    .filter(({ summary }, index) => others.findIndex((other) => other.summary === summary) === index)
    .slice(0, MAX_OTHERS)
    .map((other) => ({ label: other.summary, run: () => (choose(other.id), showView(other)) }));
  return actions.length > 0 ? [{ kind: 'menu', label: translate('diagnosis', language)('others'), actions }] : [];
}
