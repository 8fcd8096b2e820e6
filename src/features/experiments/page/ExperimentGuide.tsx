import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { compact } from '../../../app/guide/document/model.ts';
import { skipAction, useListedAction } from '../../../app/guide/status/steps/on-stage.ts';
import type { StatusFacts } from '../../../app/guide/status/facts.ts';
import { repairAction } from '../../../app/guide/status/footer/repair.ts';
import { firstSentences, type StatusDocument } from '../../../app/guide/status/model.ts';
import { StatusView } from '../../../app/guide/status/StatusView.tsx';
import { outageWords } from '../../../app/guide/status/outage-words.ts';
import { useFacts } from '../../../app/guide/status/useFacts.ts';
import { translate, useLanguage, useTexts, type Language } from '../../../app/i18n/index.ts';
import { showGuide } from '../../../app/shell/column/panes.ts';
import { processName } from '../../../app/kit/failures/stopped.ts';
import { store, type Store } from '../../../app/state/index.ts';
import { componentOf, roles } from '../../roles/logic/roles.ts';
import { switchRoles } from '../../roles/page/played.ts';
import { experimentOf } from '../logic/log.ts';
import { earlierAnswers } from './earlier-answers.ts';
import { ExperimentRow } from './ExperimentRow.tsx';
import { experimentsFor } from './experiments.ts';
import { pulledParts, question, situationOf } from './pulled.ts';
import { Runner, type Running } from './runner.ts';
import './experiments.css';

/** Results outlive the guide, which a story or a look at the past replaces. */
const runners = new WeakMap<Store, Runner>();
const runnerOf = (app: Store): Runner => runners.get(app) ?? runners.set(app, new Runner(app)).get(app)!;

/** An experiment starts in real time. The rest of its wait then takes at most `WAIT_SECONDS` of real time. */
const [START_US, WAIT_SECONDS, LEAST_SPEED] = [2_500_000, 4, 8];

/** Keeps Auto tempo at real time, except while an experiment waits, and for the trips of the user's own commands. */
function useTempo(running: Running | undefined): void {
  const { playback, session, lesson } = store();
  const branch = useStore(playback, (state) => state.branch);
  const restSpeed = useStore(playback, ({ nowUs }) =>
    running && nowUs - running.startUs > START_US ? Math.max(LEAST_SPEED, running.trial.seconds / WAIT_SECONDS) : 1,
  );
  const followsTrips = running === undefined;
  useEffect(() => {
    session.advise({ type: 'direct', direction: { cues: [], restSpeed, followsTrips } });
    // A lesson that has just opened has sent its own direction.
    return () => void (lesson.getState().id === '' && session.advise({ type: 'direct', direction: null }));
  }, [session, lesson, branch, restSpeed, followsTrips]);
}

/** What the cluster is doing by itself about a lost leader. It gives no experiment's answer away. */
function reactionOf({ outage, standby }: StatusFacts, language: Language): string | undefined {
  if (outage) return outage.next === 'lease' ? outageWords(outage, language).text : undefined;
  return standby && translate('status', language)('outage.standby', { name: standby.component });
}

/** Gives way to the status when the user does something else, because that has steps of its own. */
function useGiveWay({ actions }: StatusFacts, close: () => void): void {
  const latest = actions.findLast(
    ({ params }) => !params['isExperiment'] && !/^(stop|start)$/.test(String(params['fault'])),
  );
  const seenUs = useRef(latest?.atUs ?? 0);
  const hasActed = (latest?.atUs ?? 0) > seenUs.current;
  useEffect(() => (hasActed ? close() : undefined));
}

function ExperimentList({ runner, situation }: { readonly runner: Runner; readonly situation: string }) {
  const { t } = useTexts('experiments');
  const state = useStore(runner.state);
  const inPlace = useStore(store().playback, () => runner.leftover && experimentOf(runner.leftover));
  const { results } = runner;
  const earlier = earlierAnswers(state, situation);
  const rows = experimentsFor(runner.scene).map((id) => (
    <ExperimentRow
      key={id}
      id={id}
      runner={runner}
      running={state.running?.id === id ? state.running : undefined}
      isInPlace={inPlace === id && id !== 'kubectl'}
      rewinds={inPlace !== undefined || runner.needsSample(id)}
      result={results[id]}
      earlier={earlier[id]}
    />
  ));
  return (
    <div role="group" aria-label={t('title')}>
      <ul className="experiments">{rows}</ul>
    </div>
  );
}

/** The guide while components are stopped: experiments that show what the cluster can do without them. */
export function ExperimentGuide() {
  const { t } = useTexts('experiments');
  const runner = runnerOf(store());
  const { scene } = runner;
  const state = useStore(runner.state);
  const situation = useStore(store().playback, () => situationOf(store()));
  const leftOff = useStore(store().playback, () => runner.nodesLeftOff.join(', '));
  const [facts, language] = [useFacts(false), useLanguage()];
  useTempo(state.running);
  // A restored cluster's stopped components must not close the course that a link has opened.
  useEffect(() => void (store().settings.getState().railTab !== 'learn' && showGuide()), [situation]);
  const parts = pulledParts(store());
  const ids = parts.map(({ id }) => id);
  const { results } = runner;
  const canWork = !scene.down('etcd') && !scene.down('kube-apiserver');
  const jobs = roles.filter((role) =>
    parts.some(
      ({ component }) =>
        component === componentOf(role) && scene.down(component)?.other === undefined && !scene.spare(component),
    ),
  );
  const note = runner.needsSample('users') ? 'sample' : Object.keys(results).length < 2 && 'intro';
  const hasChanged = state.situation !== situation && Object.keys(earlierAnswers(state, situation)).length > 0;
  const close = { label: t('close'), run: () => question.setState({ closedIn: situation }) };
  useGiveWay(facts, close.run);
  useListedAction(undefined);
  const [job, ...otherJobs] = new Set(jobs.map(componentOf));
  const takeOver = canWork &&
    job && {
      label: t(`takeOver.${otherJobs.length > 0 ? 'both' : (job as 'kube-scheduler')}`),
      run: () => void switchRoles(jobs, true),
    };
  // A node whose kubelet is stopped goes through the waits of any other failure.
  const skip = !state.running && !facts.outage && skipAction(facts, language);
  const document: StatusDocument = {
    label: t('label'),
    id: 'experiments',
    cause: { text: t('stopped', { names: ids.map(processName).join(', ') }) },
    headline: t('title'),
    sentences: firstSentences(
      leftOff !== '' && !state.running && t('leftOff', { name: leftOff }),
      note === 'sample' && t(note),
      reactionOf(facts, language),
      hasChanged ? t('changed') : note === 'intro' && t(note),
    ),
    body: { notice: [{ kind: 'figure', content: <ExperimentList runner={runner} situation={situation} /> }] },
    footer: {
      primary: repairAction(language),
      quiet: takeOver || close,
      more: [{ actions: compact(skip, !!takeOver && close) }],
    },
  };
  return <StatusView document={document} />;
}
