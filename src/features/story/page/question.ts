import { messagesOf, type Language } from '../../../app/i18n/index.ts';
import type { LoadedStory } from './build.ts';
import type { Facts } from '../../../app/state/activities/story-steps.ts';
import { fillTemplate, type Template } from './template.ts';

/** A prediction before a step. The correct choice comes from what really happened. */
interface Question {
  readonly before: string;
  /** The step to use if the story has no `before` step. */
  readonly orBefore?: string;
  readonly among: (facts: Facts) => readonly string[];
  /** The fact that holds the correct choice. */
  readonly right: string;
}

/** One for each story, before its decisive moment. */
const questions: Readonly<Record<string, Question>> = {
  birth: { before: 'told', among: () => ['kube-scheduler', 'etcd', 'kube-apiserver'], right: 'teller' },
  loss: { before: 'toleration', among: () => ['once', 'toleration', 'back'], right: 'newPods' },
  rollout: { before: 'ready', among: () => ['once', 'ready', 'all'], right: 'oldGoes' },
  choice: { before: 'best', among: ({ fitting }) => String(fitting).split(', '), right: 'node' },
  request: {
    before: 'rule',
    orBefore: 'onward',
    among: () => ['kube-apiserver', 'kube-scheduler', 'linux'],
    right: 'answerer',
  },
  arrival: { before: 'refused', among: () => ['works', 'waits', 'removed'], right: 'meanwhile' },
  leader: { before: 'asked', among: () => ['once', 'lease', 'person'], right: 'ranOut' },
};

type QuestionTemplates = Readonly<
  Record<string, { readonly text: Template; readonly choices?: Readonly<Record<string, string>> }>
>;

/** The prediction to ask for before the step at `at`, if there is one and its answer is known. */
export function questionBefore(language: Language, { ref, steps, facts }: LoadedStory, at: number) {
  const question = questions[ref.id];
  const templates = (messagesOf('storyQuestions', language) as QuestionTemplates)[ref.id];
  if (!question || !templates || !steps[at] || facts[question.right] === undefined) return undefined;
  const hasStep = steps.some(({ spec }) => spec.id === question.before);
  if (steps[at].spec.id !== (hasStep ? question.before : question.orBefore)) return undefined;
  const text = fillTemplate(language, templates.text, facts);
  const choices = question.among(facts).flatMap((id) => {
    // A choice without a template, such as a node's name, is its own text.
    const label = fillTemplate(language, templates.choices?.[id] ?? id, facts);
    return label === undefined ? [] : [{ id, text: label, isRight: id === facts[question.right] }];
  });
  return text !== undefined && choices.length > 1 && choices.some(({ isRight }) => isRight)
    ? { text, choices }
    : undefined;
}
