import type { PropsWithChildren } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { copyText, Icon, IconButton } from '../../ui/index.ts';
import { PlayButton } from '../PlayButton.tsx';
import { ErrorDetails, NamespaceOffer, useErrorSummary } from '../ErrorSummary.tsx';
import type { PlacedProblem } from '../editor/locate.ts';
import type { Slip } from '../editor/slips.ts';
import type { Shown } from '../editor/useManifest.ts';

export interface OutcomeProps {
  readonly busy: boolean;
  readonly outcome: Shown | undefined;
  readonly problems: readonly PlacedProblem[];
  /** Problems found in the current text before it's applied. */
  readonly warnings: readonly PlacedProblem[];
  readonly slip?: Slip | undefined;
}

/** Shows kubectl's exact output for each object, and the location of each error in the text. */
export function Outcome({ busy, outcome, problems, warnings, slip }: OutcomeProps) {
  const { t } = useTexts('panels');
  if (busy) return <Waiting />;
  const suggestion = slip && <p className="outcome__place">{t('manifest.slip', { ...slip })}</p>;
  if (warnings.length > 0) return <Warnings warnings={warnings}>{suggestion}</Warnings>;
  if (!outcome) return <p className="manifest__hint manifest__hint--keys">{t('manifest.hint')}</p>;
  const failed = outcome.exitCode !== 0;
  return (
    <div className="outcome" role={failed ? 'alert' : 'status'}>
      {outcome.line !== undefined && <Line line={outcome.line} />}
      {suggestion}
      {failed && <Errors outcome={outcome} problems={problems} />}
      {linesOf(outcome.stdout).map((line, i) => (
        <pre key={i} className="card--well outcome__text">
          {line}
        </pre>
      ))}
      {!failed && outcome.stderr.trim() !== '' && (
        <pre className="card--well outcome__text">{outcome.stderr.trim()}</pre>
      )}
      {!failed && <Places problems={problems} />}
    </div>
  );
}

/** Comes before the objects that were accepted, so that a long list of those can't push it out of view. */
function Errors({ outcome, problems }: { readonly outcome: Shown; readonly problems: readonly PlacedProblem[] }) {
  const { stdout, retry } = outcome;
  const stderr = outcome.stderr.trim();
  const summary = useErrorSummary(stderr, stdout);
  const places = <Places problems={problems} />;
  return (
    <>
      {stderr !== '' && <pre className="card--well tone--bad outcome__text">{summary ?? stderr}</pre>}
      {retry && <NamespaceOffer stderr={stderr} stdout={stdout} onRetry={retry} />}
      {summary === undefined ? places : <ErrorDetails text={stderr}>{places}</ErrorDetails>}
    </>
  );
}

/** The kubectl command that the button ran, with a copy button. */
function Line({ line }: { readonly line: string }) {
  const { t } = useTexts('shell');
  return (
    <p className="outcome__line">
      <code>$ {line}</code>
      <IconButton label={t('copy')} onClick={() => void copyText(line)}>
        <Icon name="copy" size={14} />
      </IconButton>
    </p>
  );
}

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '');

/** Lists the problems found before the text is applied. */
function Warnings({ warnings, children }: PropsWithChildren<Pick<OutcomeProps, 'warnings'>>) {
  const { t } = useTexts('panels');
  return (
    <div className="outcome" role="status">
      <p className="manifest__hint">{t('manifest.before')}</p>
      {children}
      {warnings.map((problem, i) => (
        <div key={i}>
          <pre className="card--well tone--bad outcome__text">{problem.message}</pre>
          <Places problems={[problem]} />
        </div>
      ))}
    </div>
  );
}

function Places({ problems }: { readonly problems: readonly PlacedProblem[] }) {
  const { t } = useTexts('panels');
  return problems
    .filter(({ line }) => line !== undefined)
    .map((problem, i) => (
      <p key={i} className="outcome__place">
        {problem.column === undefined
          ? t('manifest.line', { line: problem.line! })
          : t('manifest.lineColumn', { line: problem.line!, column: problem.column })}
      </p>
    ));
}

/** The API server runs in virtual time, so it can't respond while the simulation is paused. */
function Waiting() {
  const { t } = useTexts('panels');
  const paused = useStore(store().playback, (state) => state.clock.paused && !state.progress && !state.loading);
  if (!paused) return <p className="manifest__hint">{t('manifest.working')}</p>;
  return (
    <div className="card--well tone--wait manifest__paused" role="status">
      <p>{t('manifest.paused')}</p>
      <PlayButton label={t('manifest.play')} />
    </div>
  );
}
