import { letterOf, type Question } from '../../../app/guide/document/model.ts';
import { GlossaryContext, Text } from '../../../app/guide/document/Text.tsx';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { useKeyBindings } from '../../../app/ui/index.ts';
import { StageChoices } from '../../lesson/page/index.ts';
import { missesAt, type Attempt } from '../logic/attempt.ts';
import type { Chain } from '../logic/chain.ts';
import { COMPONENTS, detailsOf, MANAGER, type Pick } from '../logic/picks.ts';
import { feedbackText, pickText, roleText } from './words.ts';

interface PicksProps {
  readonly chain: Chain;
  readonly attempt: Attempt;
  /** Undefined while a step plays. */
  readonly onPick: ((pick: Pick) => void) | undefined;
}

/** Whether the round gets the keys. It doesn't while Learn or another entry of the top bar is open. */
export const isInSight = (): boolean => store().settings.getState().railTab === '';

const CHOICES = COMPONENTS.map((id) => ({ id, text: id, target: id }));

/** The components on the stage. Selecting one there is the same as selecting its button. */
function OnStage({ attempt: { component, latest }, onPick, note }: PicksProps & { readonly note: string | undefined }) {
  const { t } = useTexts('recall');
  const missed = latest && !latest.aside ? latest.pick.component : undefined;
  const question: Question = {
    ...{ kind: 'question', label: t('title'), choices: CHOICES, explanation: note, notAChoice: t('carriers') },
    answer: component ?? missed,
    canRetry: component === undefined && missed !== undefined,
    isImmediate: true,
    onAnswer: (id) => onPick?.({ component: id }),
  };
  return (
    <StageChoices question={onPick ? question : { ...question, answer: '' }} selected={undefined} onSelect={() => {}} />
  );
}

/** The question about the next step: first the component, by letter, and then its detail, by number. */
export function Picks(props: PicksProps) {
  const { chain, attempt, onPick } = props;
  const [{ t }, language] = [useTexts('recall'), useLanguage()];
  const { at, component, latest } = attempt;
  const picks: readonly Pick[] = component
    ? detailsOf(component).map((detail) => ({ component, detail }))
    : COMPONENTS.map((one) => ({ component: one }));
  const keyAt = (index: number): string => (component ? String(index + 1) : letterOf(index));
  // A letter selects another component while the details are listed, too.
  const byKey = [
    ...COMPONENTS.map((one, index) => [letterOf(index), { component: one }] as const),
    ...picks.map((pick, index) => [keyAt(index), pick] as const),
  ];
  useKeyBindings(
    'guide',
    Object.fromEntries(byKey.map(([key, pick]) => [key.toLowerCase(), () => isInSight() && void onPick?.(pick)])),
  );
  const node = component?.split('/')[1] ?? '';
  const question = !component ? t('title') : component === MANAGER ? t('ask.controller') : t('ask.kubelet', { node });
  // Until the next pick, the step that was just played gets its reason.
  const reason =
    at > 1 && !component && `**${t('lastStep', { number: at })}** ${roleText(chain.links[at - 1]!, language)}`;
  const feedback = latest ? feedbackText(chain, latest, language) : reason;
  const isMissed = (pick: Pick): boolean =>
    missesAt(attempt, at).some((miss) => miss.component === pick.component && miss.detail === pick.detail);
  return (
    <div
      role="group"
      aria-label={question}
      className="recall__question"
      tabIndex={-1}
      data-focus
      data-playing={!onPick || undefined}
    >
      <h2>{question}</h2>
      <OnStage {...props} note={component ? t('ask.onStage') : undefined} />
      <div className="recall__picks">
        {picks.map((pick, index) => (
          <button
            key={`${pick.component} ${pick.detail}`}
            type="button"
            aria-disabled={!onPick}
            aria-keyshortcuts={keyAt(index)}
            aria-description={isMissed(pick) ? t('wrong') : undefined}
            data-missed={isMissed(pick) || undefined}
            // The second click of a double click would answer the next question.
            onClick={({ detail }) => detail < 2 && onPick?.(pick)}
          >
            <b aria-hidden="true">{isMissed(pick) ? '✕' : keyAt(index)}</b>
            {pickText(pick, language)}
          </button>
        ))}
      </div>
      <p className="recall__feedback" role="status">
        {latest && !latest.aside && <strong className="recall__miss">{t('wrong')} </strong>}
        <GlossaryContext value={false}>{feedback && <Text text={feedback} />}</GlossaryContext>
      </p>
    </div>
  );
}
