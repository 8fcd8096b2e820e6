import { Text } from '../../../app/guide/document/Text.tsx';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { timeInWords } from '../../../app/kit/steps/names.ts';
import { isMissed, missesAt, type Attempt } from '../logic/attempt.ts';
import type { Aside, Chain } from '../logic/chain.ts';
import { eventText, wholePickText } from './words.ts';

interface ExplanationProps {
  readonly chain: Chain;
  readonly attempt: Attempt;
  /** The round is over, so the list also has the misses and what happened meanwhile. */
  readonly isWhole?: boolean;
}

/** A step that comes this long after the one before it says so. */
const LONG_US = 10_000_000;

/** The eviction's timer is recorded before the taint that starts it. */
const orderOf = ({ kind, atUs }: Aside): number => (kind === 'tainted' ? Infinity : atUs);

/** What else followed the step at `at`, as far as it has been played or named. */
function Meanwhile({ chain, attempt, isWhole, at }: ExplanationProps & { readonly at: number }) {
  const [{ t }, language] = [useTexts('recall'), useLanguage()];
  const isNamed = (aside: Aside): boolean => attempt.tries.some((one) => one.aside === aside);
  const asides = chain.asides
    .filter(({ cause, kind, step }) => cause === at && (/^(taint|unready)$/.test(kind) || kind === step?.kind))
    .filter((aside) => isWhole || isNamed(aside) || aside.atUs < chain.links[attempt.at - 1]!.atUs)
    .sort((one, other) => orderOf(one) - orderOf(other));
  if (asides.length === 0) return null;
  return (
    <ul className="recall__meanwhile" aria-label={t('meanwhile')} data-text={t('meanwhile')}>
      {asides.map((aside, index) => (
        <li key={index}>
          <Text text={eventText(chain, aside, language)} /> {isNamed(aside) && '✓'}
        </li>
      ))}
    </ul>
  );
}

/** The steps that have been played. */
export function Explanation(props: ExplanationProps) {
  const { chain, attempt, isWhole } = props;
  const [{ t }, language] = [useTexts('recall'), useLanguage()];
  const { links } = chain;
  return (
    <ol className="recall__steps" aria-label={useTexts('steps').t('label')} aria-live={isWhole ? undefined : 'polite'}>
      {links.slice(0, attempt.at).map((link, at) => {
        const waitedUs = link.atUs - (links[at - 1] ?? link).atUs;
        const picks = missesAt(attempt, at).map((pick) => wholePickText(pick, language));
        const isMiss = isMissed(attempt, at);
        return (
          <li key={at} data-result={picks.length > 0 ? 'missed' : isMiss ? 'shown' : 'right'}>
            <span className="number">{at + 1}</span>
            <div>
              <Text text={eventText(chain, link, language)} />
              {waitedUs > LONG_US && ` ${t('later', { time: timeInWords(waitedUs, { language }) })}`}
              {isWhole && isMiss && (
                <p className="recall__miss">
                  {picks.length > 0 ? t('missed', { picks: picks.join(', ') }) : t('shown')}
                </p>
              )}
              <Meanwhile {...props} at={at} />
            </div>
            {at > 0 && (
              <i role="img" aria-label={t(isMiss ? 'result.missed' : 'result.right')} data-text={isMiss ? '✕' : '✓'} />
            )}
          </li>
        );
      })}
    </ol>
  );
}

/** The list above the question. It starts with the round's situation. */
export function SoFar({ situation, ...list }: ExplanationProps & { readonly situation: string }) {
  return (
    <div className="recall__so-far" tabIndex={0}>
      <div>
        <p className="guide__note">
          <Text text={situation} />
        </p>
        <Explanation {...list} />
      </div>
    </div>
  );
}
