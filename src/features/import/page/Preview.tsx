import { useEffect, useMemo, useRef, useState } from 'react';
import type { ImportOptions, ImportResult } from '../logic/types.ts';
import { translate, useTexts } from '../../../app/i18n/index.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { type FileSource, isFolder } from '../../../app/ui/dropped-files.ts';
import { FileButton } from '../../../app/ui/FileButton.tsx';
import { Button } from '../../../app/ui/index.ts';
import { whenLoaded } from '../../../app/state/time/waiting.ts';
import { copyToHome } from '../../../app/shell/files/drop-target.ts';
import { type Choices, DEFAULT_CHOICES, optionsOf } from './choices.ts';
import { lastImport } from './last-import.ts';
import { openImport } from './open-import.ts';
import { Options } from './Options.tsx';
import type { Input } from './read-input.ts';
import { Refusal } from './Refusal.tsx';
import { Summary } from './Summary.tsx';
import { runTrial, type TrialRunner, trialRunner } from './trial-runner.ts';
import { type Trial, useTrial } from './useTrial.ts';
import { contributions } from '../../../app/feature-api/index.ts';

declare module '../../../app/feature-api/feature.ts' {
  interface Feature {
    /** A second button that imports, by default with only stand-ins. `run` is called when the cluster starts loading. */
    readonly afterImport?: {
      readonly label: () => string;
      readonly shortLabel: () => string;
      readonly run: () => void;
    };
  }
}

/** What to do after the import. */
type Goal = { readonly run?: () => void };
const ONLY_OPEN: Goal = {};

/** So that opening the dialog again for the same files shows the same summary. */
const lastChoices = new WeakMap<readonly FileSource[], Choices>();

function openResult({ session, summary }: Pick<ImportResult, 'session' | 'summary'>, goal: Goal): void {
  lastImport.setState({ result: { session, summary } });
  store().start(session);
  store().activity.endLesson();
  navigate({ view: 'app', dialog: null, mode: 'stage' });
  goal.run?.();
}

/** Someone who didn't wait for the trial hasn't seen what it found. */
function notifyProblems({ summary, notReady }: ImportResult, sources: readonly FileSource[]): void {
  const t = translate('importing');
  const counts = [['problems', summary.problems.length] as const, ['notReady', notReady.length] as const];
  const message = counts.flatMap(([key, count]) => (count > 0 ? [`${t(key, { count })}.`] : [])).join(' ');
  if (message === '') return;
  const action = { label: 'details', run: () => navigate({ dialog: 'import', droppedFiles: sources }) } as const;
  store().tell({ tone: 'info', key: 'refused', params: { message }, stays: true, action });
}

/** Above this many nodes, waiting for the trial would delay the import by several seconds. */
const MAX_NODES_TRIED_FIRST = 20;

/** Runs the trial once the cluster has opened, so that the two don't share the CPU. */
async function tryLater(sources: readonly FileSource[], { files }: Input, options: ImportOptions): Promise<void> {
  await whenLoaded(store());
  runTrial(trialRunner(), { files, options }, (event) => {
    if (event.type === 'imported') notifyProblems(event.result, sources);
  });
}

interface PreviewProps {
  readonly runner: TrialRunner;
  readonly sources: readonly FileSource[];
  readonly onClose: () => void;
}

/** Shows what importing the files would do, with the options and the buttons that carry it out. */
export function Preview({ runner, sources, onClose }: PreviewProps) {
  const { t } = useTexts('importing');
  const [choices, setChoices] = useState(lastChoices.get(sources) ?? DEFAULT_CHOICES);
  const options = useMemo(() => optionsOf(choices), [choices]);
  const trial = useTrial(runner, sources, options);
  const { input, summary, planned, result, failure } = trial;
  const [goal, setGoal] = useState<Goal>();
  const primary = useRef<HTMLButtonElement>(null);
  useEffect(() => primary.current?.focus(), []);
  useEffect(() => {
    if (!goal || !result) return;
    openResult(result, goal);
    notifyProblems(result, sources);
  }, [goal, result, sources]);
  useEffect(() => {
    if (!goal || !planned || !summary || !input || !options || planned.topology.nodes.length <= MAX_NODES_TRIED_FIRST)
      return;
    openResult({ session: planned, summary }, goal);
    void tryLater(sources, input, options);
  }, [goal, planned, summary, input, options, sources]);
  const change = (changes: Partial<Choices>): void => {
    lastChoices.set(sources, { ...choices, ...changes });
    setChoices({ ...choices, ...changes });
    setGoal(undefined);
  };
  const confirm = (wanted: Goal) => (): void => (result ? openResult(result, wanted) : setGoal(wanted));
  const isBlocked = failure !== undefined || options === undefined;
  const skipped = input?.skipped ?? [];
  return (
    <>
      <div className="import__body">
        <Sources sources={sources} input={input} />
        {failure && <Refusal failure={failure} skipped={skipped} />}
        {summary && !failure && <Summary summary={summary} result={result} skipped={skipped} />}
        {summary && <Options summary={summary} choices={choices} onChange={change} />}
        {(sources.length > 1 || sources.some(isFolder)) && (
          <button type="button" className="link import__link" onClick={() => copyToHome(sources)}>
            {t('copyInstead')}
          </button>
        )}
      </div>
      {!isBlocked && <Status trial={trial} isConfirmed={goal !== undefined} />}
      <div className="dialog__buttons">
        {failure?.code === 'crashed' && <Button onClick={() => change({})}>{t('tryAgain')}</Button>}
        {(summary || !failure) && (
          <>
            <Button ref={primary} look="primary" disabled={isBlocked} onClick={confirm(ONLY_OPEN)}>
              {t('import')}
            </Button>
            {contributions('afterImport').map((next) => (
              <Button key={next.label()} disabled={isBlocked} onClick={confirm(next)}>
                {next.label()}
              </Button>
            ))}
          </>
        )}
        <Button onClick={onClose}>{t('cancel')}</Button>
      </div>
    </>
  );
}

function Sources({ sources, input }: { readonly sources: readonly FileSource[]; readonly input: Input | undefined }) {
  const { t } = useTexts('importing');
  const names = new Set(
    sources.map((one) => ('webkitRelativePath' in one && one.webkitRelativePath?.split('/')[0]) || one.name),
  );
  const count = input?.files.length ?? 0;
  return (
    <div className="import__sources">
      <code>{[...names].slice(0, 20).join(', ')}</code>
      {count > 1 && <span>{t('files', { count })}</span>}
      <FileButton label={t('chooseOther')} onFiles={(files) => void openImport(files)} />
    </div>
  );
}

function Status({ trial: { summary, result }, isConfirmed }: { readonly trial: Trial; readonly isConfirmed: boolean }) {
  const { t } = useTexts('importing');
  const total = result ? result.readyPods + result.notReady.length : 0;
  const waiting = isConfirmed ? 'importing' : summary ? 'trying' : 'reading';
  const outcome = total === 0 ? 'noPods' : result?.notReady.length ? 'someReady' : 'allReady';
  return (
    <div className="import__status">
      {!result && <progress aria-label={t('progress')} />}
      <p role="status">
        {result ? `${t(outcome, { count: total, ready: result.readyPods })} ${t('newSession')}` : t(waiting)}
      </p>
    </div>
  );
}
