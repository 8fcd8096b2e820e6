import { useTexts } from '../../../../app/i18n/index.ts';
import type { PollSolution } from '../../../../protocol/host/class.ts';
import { LETTERS, type Question } from './question-link.ts';

interface BallotResultProps {
  readonly question: Question;
  /** The voter's latest choice. */
  readonly own: number | undefined;
  readonly solution: PollSolution | undefined;
}

/** A closed vote. Once the answer is revealed, it explains the voter's choice and the correct one. */
export function BallotResult({ question: { text, choices }, own, solution }: BallotResultProps) {
  const { t } = useTexts('poll');
  const explain = (index: number, heading: string) => (
    <>
      <h2>{heading}</h2>
      <p className={`ballot__choice answer answer--${index + 1}`}>
        <b>{LETTERS[index]}</b>
        {choices[index]}
      </p>
      <p>{solution?.explanations[index]}</p>
    </>
  );
  return (
    <>
      <h1>{text}</h1>
      <div className="ballot__result" role="status">
        {!solution && <p>{t('closed')}</p>}
        {own !== undefined && explain(own, t(own === solution?.right ? 'ownCorrect' : 'own'))}
        {solution && own !== solution.right && explain(solution.right, t('solution'))}
      </div>
    </>
  );
}
