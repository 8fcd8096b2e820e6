import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { ActionRecord } from '../../../protocol/index.ts';
import { DocumentView } from '../../../app/guide/document/DocumentView.tsx';
import { compact, paragraphs, type Block, type GuideDocument } from '../../../app/guide/document/model.ts';
import { droppedPodHint } from '../../../app/guide/status/dropped-pod-hint.ts';
import type { StatusFacts } from '../../../app/guide/status/facts.ts';
import { stepBlocks } from '../../../app/guide/status/account/blocks.tsx';
import { skipAction, useHurry, useListedAction } from '../../../app/guide/status/account/on-stage.ts';
import { wordsOfAction } from '../../../app/guide/status/choose.ts';
import { outageWords } from '../../../app/guide/status/outage-words.ts';
import { useFacts } from '../../../app/guide/status/useFacts.ts';
import { translate, useLanguage, useTexts, type Language } from '../../../app/i18n/index.ts';
import { showGuide } from '../../../app/shell/column/panes.ts';
import { processName } from '../../../app/stage/failures/stopped.ts';
import { strikeAll } from '../../../app/stage/interactions/actions.ts';
import { store, type Store } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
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

/** The steps of what the user has done since stopping a component, and those of the stops themselves. */
function actionBlocks(
  facts: StatusFacts,
  language: Language,
): { readonly own: Block[]; readonly stops: Block[]; readonly first: ActionRecord | undefined } {
  const actions = facts.actions.filter(({ params }) => !params['isExperiment']);
  const stops = actions.filter(({ params, result }) => params['fault'] === 'stop' && !result);
  const since = actions.filter((action) => action.id > (stops[0]?.id ?? Infinity) && !stops.includes(action));
  const own = since.filter((action) => !action.result || action === since.at(-1)).reverse();
  const blocksOf = (action: ActionRecord): Block[] => {
    const { title, text } = wordsOfAction(action, facts, language);
    const isEvident = action.wait?.kind === 'repair' || action.wait?.obstacle !== undefined;
    const words = compact(`**${title.replaceAll('`', '')}**`, text).join(' ');
    return [...stepBlocks(action, facts, language), ...paragraphs(isEvident ? undefined : words)];
  };
  return { own: own.flatMap(blocksOf), stops: stops.toReversed().flatMap(blocksOf), first: own[0] ?? stops.at(-1) };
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

/** Starts the stopped components, and powers on the nodes that an experiment turned off. */
function putBack({ nodesLeftOff }: Runner, ids: readonly string[]): void {
  if (nodesLeftOff.length > 0) strikeAll('power-on', nodesLeftOff);
  strikeAll('start', ids);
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
  useEffect(showGuide, [situation]);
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
  const { own, stops, first } = actionBlocks(facts, language);
  useListedAction(facts.isSending || state.running ? undefined : first?.id);
  const hurry =
    useHurry(facts, first, language) ?? skipAction(own.length > 0 && !state.running ? facts.wait : undefined, language);
  const [job, ...otherJobs] = new Set(jobs.map(componentOf));
  const document: GuideDocument = {
    source: 'status',
    label: t('label'),
    eyebrow: t('stopped', { names: ids.map(processName).join(', '), count: ids.length }),
    step: {
      id: `experiments ${facts.actions.findLast(({ params }) => !params['isExperiment'])?.id}`,
      title: t('title'),
      blocks: compact<Block>(
        droppedPodHint(facts, language),
        ...own,
        hurry && { kind: 'actions', isMinor: true, actions: [hurry] },
        { kind: 'figure', content: <ExperimentList runner={runner} situation={situation} />, id: 'experiments' },
        leftOff !== '' && !state.running && { kind: 'note', text: t('leftOff', { name: leftOff }) },
        ...paragraphs(reactionOf(facts, language)),
        note && { kind: 'note', text: t(hasChanged ? 'changed' : note) },
        ...stops,
      ),
    },
    leave: { label: t('close'), run: () => question.setState({ closedIn: situation }) },
    aside:
      canWork && job
        ? {
            label: t(`takeOver.${otherJobs.length > 0 ? 'both' : (job as 'kube-scheduler')}`),
            run: () => void switchRoles(jobs, true),
          }
        : undefined,
    next: { label: t(ids.length > 1 || leftOff ? 'putAllBack' : 'putBack'), run: () => putBack(runner, ids) },
  };
  return <DocumentView document={document} />;
}

/** Brings the experiments back after the user has closed them to read the status. */
export function Reopen() {
  const { t } = useTexts('experiments');
  return (
    <Button className="experiments__reopen" onClick={() => question.setState({ closedIn: '' })}>
      {t('title')}
    </Button>
  );
}
