import { type ReactNode, useState } from 'react';
import {
  causeOf,
  foldFailures,
  harmedIn,
  isHarmless,
  lossesIn,
  type DrillProblem,
  problemsByCause,
} from '../logic/problems.ts';
import {
  assumptionsOf,
  effectOf,
  failureText,
  helpedBy,
  lossSummary,
  type Namer,
  pendingText,
  remedyOf,
  someOf,
  untestedOf,
} from '../logic/sentences.ts';
import { foldAdvice } from '../logic/similar-advice.ts';
import type { DrillResults, FailureOutcome, DrillVerdict } from '../logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { Text } from '../../../app/guide/document/Text.tsx';
import { useTexts } from '../../../app/i18n/index.ts';
import { Glyph, Icon, type Tone } from '../../../app/ui/index.ts';
import { AdviceCard } from './AdviceCard.tsx';
import { namerOf, readablePods, say } from './labels.ts';
import { openFailure } from './page-drill.ts';

/** How many rows of a list are shown at first. */
const FIRST_ROWS = 4;

const toneOf = (verdict: DrillVerdict | undefined): Tone => (verdict === 'outage' ? 'bad' : 'wait');

interface OverviewProps {
  readonly session: SessionFile;
  readonly results: DrillResults;
  readonly isOutdated: boolean;
}

/** Lost data, the tested fixes, the findings by cause and the distinct failures. Each row plays on the stage. */
export function Overview({ session, results, isOutdated }: OverviewProps) {
  const { t } = useTexts('drill');
  const { plan, outcomes } = results;
  const nameOf = namerOf(plan);
  const notable = foldFailures(outcomes).filter(([first]) => !isHarmless(first!));
  const harmless = outcomes.filter(isHarmless);
  const causes = problemsByCause(outcomes);
  const untested = untestedOf(say, plan);
  const already = plan.notReady.map((pods) => pendingText(say, readablePods(t, pods), nameOf));
  return (
    <>
      <Losses outcomes={outcomes} nameOf={nameOf} />
      {foldAdvice(results.advice).map((similar) => (
        <AdviceCard
          key={similar[0]!.fix.after}
          similar={similar}
          names={helpedBy(similar).map(nameOf)}
          canApply={!isOutdated}
        />
      ))}
      {causes.map((problems) => (
        <Section key={causeOf(problems[0]!)} title={say(`cause.${causeOf(problems[0]!)}.title`)}>
          <Rows>
            {problems.map((problem) => (
              <ProblemRow key={problem.workload} {...{ problem, results, nameOf }} />
            ))}
          </Rows>
        </Section>
      ))}
      {untested.length > 0 && (
        <Section title={say('untested.title')}>
          <Sentences items={untested} />
        </Section>
      )}
      {notable.length > 0 && (
        <Folded title={t('byFailure', { count: notable.flat().length })} isOpen={causes.length === 0}>
          <Rows>
            {notable.map((group) => (
              <FailureRow key={failureText(say, group[0]!)} group={group} nameOf={nameOf} />
            ))}
          </Rows>
        </Folded>
      )}
      {harmless.length > 0 && (
        <Folded title={say('sections.harmless', { count: harmless.length })}>
          <Rows>
            {harmless.map((one) => (
              <Row
                key={`${one.kind} ${one.target}`}
                tone="ok"
                title={failureText(say, one)}
                onClick={() => openFailure(one)}
              />
            ))}
          </Rows>
        </Folded>
      )}
      {already.length > 0 && (
        <Folded title={say('sections.already')}>
          <Sentences items={already} />
        </Folded>
      )}
      <Folded title={say('sections.assumptions')}>
        <Sentences items={assumptionsOf(say, session)} />
      </Folded>
    </>
  );
}

function Losses({ outcomes, nameOf }: { readonly outcomes: readonly FailureOutcome[]; readonly nameOf: Namer }) {
  const losses = lossesIn(outcomes);
  if (losses.length === 0) return null;
  return (
    <Section title={say('loss.title')}>
      <Rows>
        {losses.map((one) => {
          const { workload } = one.loss;
          return (
            <Row key={workload} tone="bad" title={nameOf(workload)} onClick={() => openFailure(one.outcome, workload)}>
              <span>{lossSummary(say, one).replaceAll('`', '')}</span>
            </Row>
          );
        })}
      </Rows>
      <p className="drill__small">{say('loss.text')}</p>
    </Section>
  );
}

interface ProblemRowProps {
  readonly problem: DrillProblem;
  readonly results: DrillResults;
  readonly nameOf: Namer;
}

function ProblemRow({ problem, results, nameOf }: ProblemRowProps) {
  const { t } = useTexts('drill');
  const { workload, outcome } = problem;
  const tone = toneOf(outcome.workloads[workload]?.harm?.verdict);
  return (
    <Row tone={tone} title={nameOf(workload)} onClick={() => openFailure(outcome, workload)}>
      <span>{say('when', { failure: failureText(say, outcome), effect: effectOf(say, problem) })}</span>
      {remedyOf(say, problem, results.advice).advice.length > 0 && <span className="tag tone--ok">{t('hasFix')}</span>}
    </Row>
  );
}

function FailureRow({ group, nameOf }: { readonly group: readonly FailureOutcome[]; readonly nameOf: Namer }) {
  const { t } = useTexts('drill');
  const [outcome, ...same] = group as [FailureOutcome, ...FailureOutcome[]];
  const verdicts = (['outage', 'degraded'] as const).filter((verdict) => harmedIn(outcome, verdict).length > 0);
  const parts = [
    outcome.dataLoss &&
      t('row.dataLoss', {
        names: someOf(
          say,
          outcome.dataLoss.map(({ workload }) => nameOf(workload)),
          3,
        ),
      }),
    ...verdicts.map((verdict) =>
      t(`row.${verdict}`, { names: someOf(say, harmedIn(outcome, verdict).map(nameOf), 3) }),
    ),
    outcome.blocked && t('row.blocked'),
    outcome.pending.length > 0 && t('row.stuck'),
    same.length > 0 &&
      say('sections.same', {
        names: someOf(
          say,
          same.map((one) => failureText(say, one)),
          2,
        ),
      }),
  ];
  return (
    <Row
      tone={outcome.dataLoss ? 'bad' : toneOf(verdicts[0])}
      title={failureText(say, outcome)}
      onClick={() => openFailure(outcome)}
    >
      <span>{parts.filter(Boolean).join(' ')}</span>
    </Row>
  );
}

interface RowProps {
  readonly tone: Tone;
  readonly title: string;
  readonly onClick: () => Promise<void>;
  readonly children?: ReactNode;
}

function Row({ tone, title, onClick, children }: RowProps) {
  return (
    <li>
      <button type="button" className={`card drill__row tone--${tone}`} onClick={() => void onClick()}>
        <b>
          <Glyph tone={tone} />
          <span>{title}</span>
          <Icon name="play" size={12} />
        </b>{' '}
        {children}
      </button>
    </li>
  );
}

function Rows({ children }: { readonly children: readonly ReactNode[] }) {
  const { t } = useTexts('drill');
  const [showsAll, setShowsAll] = useState(false);
  const isLong = children.length > FIRST_ROWS + 1;
  return (
    <>
      <ul className="drill__rows">{isLong && !showsAll ? children.slice(0, FIRST_ROWS) : children}</ul>
      {isLong && (
        <button type="button" className="link" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? t('showFewer') : t('showMore', { more: children.length - FIRST_ROWS })}
        </button>
      )}
    </>
  );
}

const Section = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <div className="drill__section">
    <h3 className="guide__heading">{title}</h3>
    {children}
  </div>
);

const Folded = ({
  title,
  isOpen,
  children,
}: {
  readonly title: string;
  readonly isOpen?: boolean;
  readonly children: ReactNode;
}) => (
  <details className="drill__details" open={isOpen}>
    <summary>{title}</summary>
    {children}
  </details>
);

const Sentences = ({ items }: { readonly items: readonly string[] }) => (
  <ul className="guide__list drill__small">
    {items.map((item) => (
      <li key={item}>
        <Text text={item} />
      </li>
    ))}
  </ul>
);
