// Starts a fresh cluster from the editor's files, and remembers what its import found.
import { createStore } from 'zustand/vanilla';
import { translate } from '../../../../app/i18n/index.ts';
import { markCluster, type OpenCluster } from '../../../../app/state/activities/activity-switch.ts';
import { navigate, SCRIPTED, store } from '../../../../app/state/index.ts';
import { expectSession, startSession } from '../../../../app/state/time/waiting.ts';
import { freshSession, type SessionFile } from '../../../../protocol/index.ts';
import type { ImportFile, ImportOptions, ImportResult, ImportSummary } from '../../logic/types.ts';
import { type Choices, DEFAULT_CHOICES, optionsOf } from '../choices.ts';
import { lastImport } from '../last-import.ts';
import { type TrialEvent, trialRunner } from '../trial-runner.ts';
import type { Failure } from '../useTrial.ts';
import { changeFiles, inputOf, isBlank, merged, ownFiles, saveFiles } from './files.ts';
import { importIdOf, keepRun, type Run, storedRun } from './last-run.ts';

export interface RunState {
  readonly choices: Choices;
  readonly last?: Run | undefined;
  /** A run that has no cluster: it's still starting, or it has a `failure`. */
  readonly attempt?:
    { readonly files: readonly ImportFile[]; readonly summary?: ImportSummary; readonly failure?: Failure } | undefined;
  /** The cluster that was open before the files first ran. */
  readonly previous?: OpenCluster;
}

export const runState = createStore<RunState>()(() => {
  const last = storedRun();
  return { choices: last?.choices ?? DEFAULT_CHOICES, last };
});

/** Keeps its worker between runs, because loading the job takes longer than most trials. */
export const runner = trialRunner();
let cancel: (() => void) | undefined;

/** The last run, if the open cluster came from it. */
export function openRun(): Run | undefined {
  const { last } = runState.getState();
  return last && last.id === importIdOf(store().session.file) ? last : undefined;
}

/** Loads the code of the next run's two workers while the user is still reading or typing. */
export function warmUp(): void {
  runner.warmUp();
  const session = freshSession();
  const topology = {
    ...session.topology,
    storage: true,
    metrics: true,
    dns: 'control-plane',
    networkPlugin: 'policy',
  } as const;
  store().prefetch({
    ...session,
    topology,
    commands: [{ atUs: session.playheadUs, command: { type: 'import', manifest: '[]' } }],
  });
}

export function cancelRun(): void {
  cancel?.();
  cancel = undefined;
  runState.setState({ attempt: undefined });
}

const hasChanges = ({ commands, futures = [] }: SessionFile, run: Run): boolean =>
  commands.length > run.commands || futures.length > 0;

/** The saved session that a new run replaces: the last run's, unless it has a name, slides or the user's commands. */
async function placeToReuse(): Promise<string | undefined> {
  const [{ saved, file }, { last }] = [store().session, runState.getState()];
  const isOpen = openRun() !== undefined && store().activity.current.kind === 'sandbox';
  const entry = (await saved.list()).find(({ id }) => id === (isOpen ? saved.present : last?.place));
  if (!last || entry?.named) return undefined;
  if (isOpen) return file.bookmarks?.length || hasChanges(file, last) ? undefined : saved.present;
  if (!entry) return undefined;
  const { session, place } = (await saved.read(entry.id)) as { session: SessionFile; place?: string };
  return importIdOf(session) === last.id && !hasChanges(session, last) && !session.bookmarks?.length
    ? place
    : undefined;
}

function remember(run: Omit<Run, 'place'>, session: SessionFile): void {
  const last = { ...run, place: store().session.saved.present };
  runState.setState({ last, attempt: undefined });
  lastImport.setState({ result: { session, summary: run.summary } });
  keepRun(last);
}

function offerUndo(run: Run, session: SessionFile): void {
  const undo = async (): Promise<void> => {
    runState.setState({ attempt: { files: [] } });
    if (await startSession(store(), session, { place: run.place })) remember(run, session);
    else cancelRun();
  };
  const params = { message: translate('ownYaml')('restarted') };
  // Undo goes back too, and also restores the verdict.
  store().forget(({ key }) => key === 'session-kept');
  store().tell({ tone: 'info', key: 'refused', params, action: { label: 'undo', run: () => void undo() } });
}

async function openResult({ session, ...checked }: ImportResult, afterward?: () => void): Promise<void> {
  const { attempt, choices } = runState.getState();
  const isWanted = (): boolean => runState.getState().attempt === attempt;
  const place = await placeToReuse().catch(() => undefined);
  if (!isWanted()) return;
  const [before, left] = [openRun(), markCluster(store())];
  const hasStarted = startSession(store(), session, { place });
  const { next } = store().session;
  cancel = () => void (next && store().session.next === next && store().session.cancel());
  if (!(await hasStarted)) return void (isWanted() && cancelRun());
  const run = {
    id: importIdOf(session)!,
    commands: session.commands.length,
    startUs: session.playheadUs,
    summary: checked.summary,
    checked,
    choices,
  };
  remember({ ...run, files: attempt!.files, isForDrill: afterward !== undefined }, session);
  store().activity.endLesson();
  store().forget(({ key, params }) => key === 'restored' || params['message'] === translate('ownYaml')('restarted'));
  if (!before) runState.setState({ previous: left });
  else if (hasChanges(left.session, before)) offerUndo(before, left.session);
  // Any other view may be about an object of the cluster that is gone.
  if (!before || store().view.getState().subject !== undefined) navigate({ view: 'app', mode: 'stage' }, SCRIPTED);
  afterward?.();
}

function follow(event: TrialEvent, afterward?: () => void): void {
  if (event.type === 'imported') return void openResult(event.result, afterward);
  const { files } = runState.getState().attempt!;
  if (event.type !== 'planned') {
    const failure: Failure = event.type === 'refused' ? event.refusal : { code: 'crashed', message: event.message };
    return runState.setState({ attempt: { files, failure } });
  }
  // Opening a session takes as long as its trial, so the two run side by side.
  store().prefetch(event.session);
  const own = ownFiles.getState();
  const rendered = own.sources && event.rendered?.map(withUnixLines);
  if (rendered)
    changeFiles({
      files: merged(
        rendered,
        own.files.filter((file) => !files.includes(file)),
      ),
    });
  runState.setState({ attempt: { files: rendered ?? files, summary: event.summary } });
}

/** Pauses the cluster that is about to be replaced, to free the CPU, and holds commands. It resumes if nothing replaces it. */
function holdClock(): void {
  const [resume, before] = [store().holdTime(), runState.getState().last];
  const release = expectSession(store());
  const stop = runState.subscribe(({ attempt, last }) => {
    if (attempt && !attempt.failure) return;
    stop();
    release();
    if (last === before) resume();
  });
}

/** The editor would change these anyway, which would count as an edit. */
export const withUnixLines = (file: ImportFile): ImportFile => ({ ...file, text: file.text.replace(/\r\n?/g, '\n') });

export const writtenOptionsOf = (choices: Choices): ImportOptions => ({
  ...optionsOf(choices),
  standIns: true,
  asWritten: true,
  runsApp: !choices.standIns,
  behaviors: choices.behaviors,
});

/** The behaviors that the user saved in the open run, after those from the runs before it. */
function savedBehaviors({ choices, commands }: Run): Choices['behaviors'] {
  const later = store().session.file.commands.slice(commands);
  const saved = later.flatMap(({ command }) => (command.type === 'behavior' && !command.off ? command.behaviors : []));
  return [...(choices.behaviors ?? []), ...saved];
}

/**
 * Runs the editor's files, in place of a run that is still starting. With `drill`, they're imported as for
 * `kubeglass drill`, and it's called when their cluster is open.
 */
export function runFiles(changes: Partial<Choices> = {}, drill?: () => void): void {
  cancelRun();
  saveFiles();
  const [own, open] = [ownFiles.getState(), openRun()];
  const choices = { ...runState.getState().choices, ...(open && { behaviors: savedBehaviors(open) }), ...changes };
  runState.setState({ choices });
  if (isBlank(own)) return;
  const options = drill ? { ...optionsOf(choices), standIns: true, hidesAllCopies: true } : writtenOptionsOf(choices);
  runState.setState({ attempt: { files: own.files } });
  holdClock();
  cancel = runner.start(
    { files: inputOf(own), options },
    (outcome) => follow('result' in outcome ? outcome.result : { type: 'crashed', message: outcome.detail }, drill),
    follow,
  );
}

/** Runs files that have replaced the editor's. Of the choices for the previous ones, only the nodes stay. */
export const runNewFiles = (): void =>
  runFiles({
    without: [],
    behaviors: [],
    chosenStandIns: [],
    standIns: undefined,
    kustomization: undefined,
    otherFiles: false,
  });
