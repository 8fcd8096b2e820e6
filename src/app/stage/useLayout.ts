import { useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { MAX_DETAILED_NODES } from '../../protocol/index.ts';
import { componentsAt } from '../kit/components/index.ts';
import { listedPods, useAppStore, useConcealed } from '../state/index.ts';
import { isDnsPod } from './components/DnsPods.tsx';
import { leadsIn } from '../../read-cluster/outage.ts';
import { isExternalEtcd, type ControlPlaneInput } from './layout/control-plane.ts';
import { layoutStage, type Fold, type LayoutInput } from './layout/layout.ts';
import { LayersContext } from './layers/layers.ts';
import type { Viewport } from '../kit/look/viewport.ts';
import { Routes } from './layout/route.ts';
import { useTraffic, type DrawnApp } from './traffic/useTraffic.ts';
import { useOpenedCard } from './useOpenedCard.ts';
import { useSubjectNodes } from './useSubjectNodes.ts';
import { usePlayedCards } from './played-cards.ts';
import { useDaemonSize } from './useHidden.ts';

/** The stage's layout with the routes of its messages. Undefined until the cluster has a control plane machine. */
export function useLayout(
  { size, isProjected }: Viewport,
  fold: Fold,
  prefix: string,
  app: DrawnApp,
  subject?: LayoutInput['subject'],
): Routes | undefined {
  const { world, highlight, playback } = useAppStore();
  const names = useStore(world.machinesByRole.cell('worker'));
  const controlPlane = useControlPlane(app.calls.lacksDns);
  const traffic = useTraffic(app, controlPlane.detailed);
  const namesZones = useStore(highlight, ({ shown }) => shown.some((name) => /^zone\b/.test(name)));
  const [first = '', second] = controlPlane.controlPlanes;
  const hasOwnDns = useStore(playback, ({ topology }) => topology?.dns === 'control-plane');
  const isDrawn = (pod: string): boolean => !hasOwnDns || !isDnsPod(pod);
  const isConcealed = useConcealed();
  const runsPods = useStore(
    world.podsByNode.cell(first),
    (keys) => listedPods(keys, { isConcealed, filter: world.filter }).some(isDrawn) && first !== '' && !second,
  );
  const { subjects, failed } = useSubjectNodes();
  const { podLines = 0 } = useContext(LayersContext);
  const daemons = useDaemonSize();
  const input = useMemo((): LayoutInput | undefined => {
    if (controlPlane.controlPlanes.length === 0) return undefined;
    // A control plane machine that runs the user's pods also gets a card among the nodes.
    const hasCard = names.includes(first) || (runsPods && names.length < MAX_DETAILED_NODES);
    const all = hasCard ? [...new Set([first, ...names])] : names;
    const workers = all.map((name) => ({ name, zone: world.get('machines', name)?.zone ?? '' }));
    return {
      size,
      isProjected,
      workers,
      fold,
      prefix,
      subject,
      namesZones,
      failed,
      podLines,
      daemons,
      ...controlPlane,
      ...traffic,
    };
  }, [
    world,
    size,
    isProjected,
    names,
    first,
    runsPods,
    fold,
    prefix,
    subject,
    namesZones,
    failed,
    podLines,
    daemons,
    controlPlane,
    traffic,
  ]);
  const usual = useMemo(() => input && new Routes(layoutStage(input)), [input]);
  // While every node has a card, a new subject changes nothing, so nothing is drawn again.
  return useMemo(
    () => (input && usual?.layout.moreNodes ? new Routes(layoutStage({ ...input, subjects })) : usual),
    [input, usual, subjects],
  );
}

function useControlPlane(hasDns: boolean): ControlPlaneInput & Pick<LayoutInput, 'played'> {
  const played = usePlayedCards();
  const opened = useOpenedCard();
  const { world, settings, playback } = useAppStore();
  const controlPlanes = useStore(world.machinesByRole.cell('control-plane'));
  const first = controlPlanes[0] ?? '';
  const etcd = useStore(world.machinesByRole.cell('etcd'));
  const processes = useStore(world.actorsByMachine.cell(first));
  const detailed = useStore(settings, ({ instruments }) => instruments);
  const leader = useStore(playback, () =>
    controlPlanes.length > 1
      ? controlPlanes.findIndex((name) => leadsIn(world.get('actors', `${name}/kube-scheduler`)))
      : 0,
  );
  return useMemo(
    () => ({
      controlPlanes,
      leadingScheduler: played ? 0 : leader,
      hasDns,
      components: componentsAt('above', first, processes)
        .map(({ id }) => id)
        .filter((id) => id !== 'etcd' && id !== 'kubectl'),
      etcd: etcd.filter(isExternalEtcd),
      detailed,
      opened,
      // The user stands in for all replicas of a component, so one is drawn. Its actions take the details' room.
      ...(played && {
        played,
        controlPlanes: controlPlanes.slice(0, 1),
        etcd: [],
        detailed: false,
      }),
    }),
    [played, controlPlanes, first, etcd, processes, detailed, hasDns, leader, opened],
  );
}
