import { useEffect } from 'react';
import { useStore } from 'zustand';
import { compact, type Action, type Block } from '../../../app/guide/document/model.ts';
import { firstSentences, type StatusDocument } from '../../../app/guide/status/model.ts';
import { StatusView } from '../../../app/guide/status/StatusView.tsx';
import { translate, useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { inputsOf } from '../logic/inputs.ts';
import { processesOf, turnStartUs } from '../logic/roles.ts';
import { inspectionOf } from '../../../protocol/index.ts';
import { MoveLog } from './MoveLog.tsx';
import { HandedBack } from './HandedBack.tsx';
import { currentRoles, REAL_TIME, switchRoles, useIsPlaying } from './played.ts';

const anyOf = <T,>(items: readonly T[]): T | undefined => items[Math.floor(Math.random() * items.length)];

/** Powers off a node or cuts its link, without saying which. */
function breakNode(): void {
  const { world } = store();
  const isCut = (name: string): boolean =>
    [...world.actualTables.links.values()].some(({ a, b, cut }) => cut && [a, b].includes(name));
  const node = anyOf(
    inputsOf(world.tables).nodes.filter(({ name }) => world.actualTables.machines.get(name)?.powered && !isCut(name)),
  );
  if (node)
    void store().actAndNotify(
      { type: 'fault', fault: anyOf(['power-off', 'cut'] as const)!, target: node.name },
      '',
      true,
    );
  const message = translate('roles')(node ? 'guide.broken' : 'guide.allBroken');
  store().tell({ tone: 'info', key: 'refused', params: { message } });
}

/** Deletes a pod of a ReplicaSet, which gives the scheduler and the ReplicaSet controller work. */
function deletePod(): void {
  const pod = anyOf(inputsOf(store().world.tables).sets.flatMap(({ pods }) => pods))?.object.metadata;
  const line = pod
    ? `kubectl delete pod ${pod.name} -n ${pod.namespace} --wait=false`
    : 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
  void store().actAndNotify({ type: 'kubectl', line }, line, true);
}

/** After a restart, kube-controller-manager waits for its old leader Lease to expire. */
const hasNoLeader = (): boolean =>
  !processesOf('node', store().world.actualTables).some((one) => inspectionOf(one, 'kube-controller-manager')?.leader);

/** The guide for a role outside a lesson. */
export const RoleGuide = () => (useIsPlaying() ? <Playing /> : <HandedBack />);

function Playing() {
  const { t } = useTexts('roles');
  const { t: tMenu } = useTexts('roleMenu');
  const { playback, session, world } = store();
  const played = useStore(playback, () => currentRoles().join());
  const branch = useStore(playback, (state) => state.branch);
  const hasPods = useStore(world.byResource.cell('pods'), () =>
    inputsOf(world.tables).sets.some(({ pods }) => pods.length > 0),
  );
  useEffect(() => {
    session.advise(REAL_TIME);
    return () => session.advise({ type: 'direct', direction: null });
  }, [session, branch]);
  const roles = currentRoles();
  const sinceUs = turnStartUs(session.file.commands);
  const isPaused = useStore(playback, ({ clock }) => clock.paused);
  const isRestarting = useStore(playback, hasNoLeader) && played !== 'scheduler';
  const actions = compact<Action>(
    played !== 'node' && { label: t(hasPods ? 'guide.deletePod' : 'guide.deploy'), run: deletePod },
    roles.includes('node') && { label: t('guide.breakNode'), run: breakNode },
  );
  const jobs = roles.map((role) => t(`guide.job.${role}`));
  const notice = compact<Block>(
    jobs.length > 1 && { kind: 'list', items: jobs },
    { kind: 'actions', actions },
    { kind: 'figure', content: <MoveLog sinceUs={sinceUs} /> },
    roles.includes('replicaset') && { kind: 'note', text: t('guide.status') },
    isRestarting && { kind: 'note', text: t('starting') },
  );
  const document: StatusDocument = {
    label: tMenu('lesson'),
    id: played,
    cause: { text: tMenu('lesson') },
    headline: t(`guide.title.${roles.length === 1 ? roles[0]! : 'several'}`),
    sentences: firstSentences(jobs.length === 1 && jobs[0], t('guide.hidden')),
    body: { notice },
    footer: {
      primary: { label: tMenu('handBack'), run: () => void switchRoles(roles, false) },
      // A presentation has no time controls.
      quiet: { label: t(isPaused ? 'play' : 'pause'), run: () => store().replay.toggle() },
    },
  };
  return <StatusView document={document} />;
}
