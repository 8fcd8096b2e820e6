import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { clusterAt } from '../../../../app/guide/status/diagnosis/page-cluster.ts';
import type { StatusFacts } from '../../../../app/guide/status/facts.ts';
import { needsDiagnosis } from '../../../../app/guide/status/needs-diagnosis.ts';
import { useDiagnosis } from '../../../../app/guide/status/useDiagnosis.ts';
import { useFacts } from '../../../../app/guide/status/useFacts.ts';
import { type Language, translate, useLanguage } from '../../../../app/i18n/index.ts';
import { lastApply } from '../../../../app/state/commands/act-and-notify.ts';
import type { ValueTag } from '../../../../app/state/navigation/highlight.ts';
import { store } from '../../../../app/state/index.ts';
import { isLoaded } from '../../../../app/state/time/waiting.ts';
import { LINE_MARKER } from '../../../../diagnosis/words.ts';
import { reviewApp } from '../../logic/app/review.ts';
import { rejectionsIn } from '../../logic/check/file-mistakes.ts';
import type { Location } from '../../logic/check/places.ts';
import type { ImportFile, Rejection, Verdict } from '../../logic/types.ts';
import type { LineMark } from '../editor/FileEditor.tsx';
import { ownFiles } from '../editor/files.ts';
import { changedLines, fixState, haveSameText, testFixes, undoableIn } from '../editor/fixes.ts';
import type { Run } from '../editor/last-run.ts';
import { link, locate, showLine } from '../editor/link.ts';
import { openRun, runState, type RunState } from '../editor/run.ts';
import { refusalText } from '../Refusal.tsx';
import type { Failure } from '../useTrial.ts';
import { findingsOf } from './cluster-findings.ts';
import type { Finding } from './finding.ts';
import { mistakeFinding, tagsOf } from './mistake-findings.ts';
import { notTestedIn } from './not-tested.ts';

const MAX_FINDINGS = 30;
/** Longer files are parsed only when the user stops typing. In characters. */
const MAX_PARSED_PER_KEY = 20_000;
const TYPING_MS = 300;

/** A crash or a size limit is Kubeglass's own, so it's no failure of the files. */
const resultWithoutRun = ({ code }: Failure): Verdict['result'] =>
  code === 'crashed' || code === 'too-large' ? 'couldNotTell' : 'failed';

export interface PlacedFinding extends Finding {
  /** One for each place, if that's in the files. */
  readonly lines: readonly (Location | undefined)[];
}

export interface VerdictState {
  /** There is always one, and the first is the headline. */
  readonly findings: readonly PlacedFinding[];
  /** What `kubeglass check` would say. Unset once the user has changed the cluster. */
  readonly result: Verdict['result'] | undefined;
  /** How many more there are. */
  readonly unlisted: number;
  readonly notTested: readonly string[];
  readonly marks: readonly (LineMark & { readonly path: string })[];
  /** The files that the lines refer to. */
  readonly files: readonly ImportFile[];
  /** Set if the verdict is about the open cluster. */
  readonly run: Run | undefined;
  readonly facts: StatusFacts;
  readonly isStarting: boolean;
  readonly isEdited: boolean;
}

const rejectionFindings = (problems: readonly Rejection[], language: Language): Finding[] =>
  rejectionsIn(problems).map((one) => mistakeFinding(one, language));

function attemptFindings({ summary, failure }: NonNullable<RunState['attempt']>, language: Language): Finding[] {
  const t = translate('ownYaml', language);
  if (!failure)
    return [...rejectionFindings(summary?.problems ?? [], language), { tone: 'done', title: t('starting') }];
  const rejections = rejectionFindings('problems' in failure ? failure.problems : [], language);
  if (rejections.length > 0)
    return [...rejections, { tone: 'done', title: t('nothingRan'), text: t('previousCluster') }];
  return [
    {
      tone: 'bad',
      title: t('nothingRan'),
      text: `${refusalText(failure, translate('importing', language))} ${t('previousCluster')}`,
    },
  ];
}

function useSettledFiles(): readonly ImportFile[] {
  const files = useStore(ownFiles, (state) => state.files);
  const [settled, setSettled] = useState(files);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(files), TYPING_MS);
    return () => clearTimeout(timer);
  }, [files]);
  const isQuick = files.every((file) => file.text.length <= MAX_PARSED_PER_KEY || settled.includes(file));
  return isQuick ? files : settled;
}

function placeAll(all: readonly Finding[], files: readonly ImportFile[], ran: readonly ImportFile[]) {
  const findings = all.slice(0, MAX_FINDINGS).map((finding) => ({
    ...finding,
    lines: (finding.places ?? []).map((place) => {
      const found = locate(place, files, ran);
      return found && { ...found, value: place.value, isMarked: !found.isEdited && Boolean(place.field ?? place.line) };
    }),
  }));
  const marks = findings.flatMap(({ tone, title, text, detail, lines }) =>
    lines.flatMap((place, index) => {
      const message = `${title} ${text ?? detail ?? ''}`.replaceAll('`', '').replace(LINE_MARKER, '');
      return place?.isMarked
        ? ({ ...place, message, look: tone === 'bad' && index === 0 ? 'bad' : 'wait' } as const)
        : [];
    }),
  );
  return { findings, marks, unlisted: all.length - findings.length };
}

/** Brings the verdict forward for each run, and scrolls to its first mistake unless the user has turned to the text. */
function useFirstMistake({ findings: [first], isStarting, isEdited }: VerdictState): void {
  useEffect(() => void (isStarting && link.setState({ front: 'verdict', object: undefined })), [isStarting]);
  const { path, line, lastLine } = first!.lines[0] ?? {};
  useEffect(() => {
    if (path && line && !isEdited && !link.getState().object) showLine({ path, line }, lastLine ? 'top' : 'center');
  }, [path, line, lastLine, isEdited, isStarting]);
}

/** Marks the leading finding's two values in the picture. */
function useValueTags(finding: Finding): void {
  const json = JSON.stringify(tagsOf(finding));
  useEffect(() => {
    const { highlight } = store();
    highlight.setState({ tags: JSON.parse(json) as ValueTag[] });
    return () => highlight.setState({ tags: undefined });
  }, [json]);
}

/** Has the run's fixes tested, and returns the lines that the last fix changed. */
function useFixes(
  run: Run | undefined,
  findings: readonly Finding[],
  files: readonly ImportFile[],
): VerdictState['marks'] {
  const hasFixes = findings.some(({ mistake }) => mistake?.fixes?.length);
  useEffect(() => {
    const testing = new AbortController();
    if (run && hasFixes) void testFixes(run, testing.signal);
    return () => testing.abort();
  }, [run, hasFixes]);
  const last = useStore(fixState, (state) => undoableIn(state, files));
  return useMemo(() => (last ? changedLines(last) : []).map((line) => ({ ...line, look: 'ok' })), [last]);
}

/** The verdict on the editor's files, at the time being viewed. */
export function useVerdict(): VerdictState {
  const language = useLanguage();
  const facts = useFacts(false);
  const { attempt } = useStore(runState);
  const own = attempt ? undefined : openRun();
  const isLoading = facts.cluster === 'loading' || !isLoaded(store());
  const run = isLoading ? undefined : own;
  const found = useDiagnosis(facts, language, run !== undefined);
  const files = useSettledFiles();
  const applied = useStore(lastApply);
  const judged = run && facts.actions.every(({ atUs }) => atUs < run.startUs) ? run.summary.verdict : undefined;
  const { all, notTested = [] } = useMemo((): { all: Finding[]; notTested?: string[] } => {
    void applied;
    const t = translate('ownYaml', language);
    if (attempt ?? isLoading)
      return { all: attemptFindings(attempt ?? { files: [], summary: own?.summary }, language) };
    if (!run) return { all: [{ tone: 'done', title: t('notRunning'), text: t('otherCluster') }] };
    const diagnosis = needsDiagnosis(store(), facts) ? found : { problems: [] };
    const cluster = clusterAt(store(), facts.nowUs);
    const review = run.summary.written ? reviewApp(cluster) : { untested: [], lacksCalls: false };
    const evidence = { run, facts, diagnosis, cluster, review, verdict: judged, language };
    return { all: findingsOf(evidence), notTested: run.isForDrill ? [] : notTestedIn(evidence) };
  }, [attempt, isLoading, own, run, judged, facts, found, language, applied]);
  const ran = (attempt ?? own)?.files;
  const isStarting = attempt ? !attempt.failure : isLoading;
  const isEdited = ran !== undefined && !haveSameText(ran, files);
  const result = attempt?.failure ? resultWithoutRun(attempt.failure) : judged?.result;
  const verdict = { ...placeAll(all, files, ran ?? []), result, notTested, files, run, facts, isStarting, isEdited };
  useFirstMistake(verdict);
  useValueTags(all[0]!);
  const fixed = useFixes(isEdited ? undefined : run, all, files);
  return { ...verdict, marks: [...fixed, ...verdict.marks] };
}
