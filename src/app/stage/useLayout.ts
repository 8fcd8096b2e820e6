import { useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { MAX_DETAILED_NODES } from '../../protocol/index.ts';
import { componentsAt } from '../kit/components/index.ts';
import { listedPods, type PlaybackState, refersTo, useAppStore, useConcealed } from '../state/index.ts';
import { useThrottled } from '../ui/index.ts';
import { useHasCloud } from './cloud/useCloud.ts';
import { leadsIn } from '../../read-cluster/outage.ts';
import { isExternalEtcd, type ControlPlaneInput } from './layout/control-plane.ts';
import { layoutStage, type Fold, type LayoutInput } from './layout/layout.ts';
import { LayersContext } from './layers/layers.ts';
import type { Viewport } from '../kit/look/viewport.ts';
import { Routes } from './layout/route.ts';
import type { TrafficInput } from './layout/traffic.ts';
import { useCalls } from './traffic/useCalls.ts';
import { troubledServices } from '../../read-cluster/endpoints.ts';
import { rulesFor, useEntries } from '../kit/traffic/entries.ts';
import { useOpenedCard } from './useOpenedCard.ts';
import { useSubjectNodes } from './useSubjectNodes.ts';
import { usePlayedCards } from './played-cards.ts';
import { streamsIn } from '../state/queries/traffic.ts';
import { useDaemonSize, useHidden } from './useHidden.ts';

/** The stage's layout with the routes of its messages. Undefined until the cluster has a control plane machine. */
export function useLayout(
  { size, isProjected }: Viewport,
  fold: Fold,
  prefix: string,
  subject?: LayoutInput['subject'],
): Routes | undefined {
  const { world, highlight, playback } = useAppStore();
  const names = useStore(world.machinesByRole.cell('worker'));
  const controlPlane = useControlPlane();
  const traffic = useTraffic(controlPlane.detailed);
  const urgent = useUrgent(traffic.services);
  const namesZones = useStore(highlight, ({ shown }) => shown.some((name) => /^zone\b/.test(name)));
  const [first = '', second] = controlPlane.controlPlanes;
  const hasOwnDns = useStore(playback, ({ topology }) => topology?.dns === 'control-plane');
  const isDrawn = (pod: string): boolean => !hasOwnDns || !pod.startsWith('pods/kube-system/coredns-');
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
    // A control plane machine that runs the user's pods gets a whole card, in place of its name bar.
    const hasCard = names.includes(first) || (runsPods && names.length < MAX_DETAILED_NODES);
    const all = hasCard ? [...new Set([first, ...names])] : names;
    const workers = all.map((name) => ({ name, zone: world.get('machines', name)?.zone ?? '' }));
    const machineCards = controlPlane.machineCards && !hasCard;
    return {
      size,
      isProjected,
      workers,
      fold,
      prefix,
      subject,
      urgent,
      namesZones,
      failed,
      podLines,
      daemons,
      ...controlPlane,
      machineCards,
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
    urgent,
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

/** Every stage has room for this many Services. */
const ALWAYS_SHOWN = 2;

/** The Services that must have a card: the ones that are selected, named by the guide or in trouble. */
function useUrgent(services: readonly string[]): readonly string[] {
  const { world, playback, highlight, selection } = useAppStore();
  const selected = useStore(selection, (state) => services.find((key) => key === state.selected?.key));
  const shown = useStore(highlight, (state) => state.shown);
  const read = useMemo(() => {
    const named = services.filter(
      (key) => key === selected || shown.some((name) => name.includes('/') && refersTo(name, key)),
    );
    let [revision, found] = [-1, ''];
    return (state: PlaybackState): string => {
      if (services.length > ALWAYS_SHOWN && state.revision !== revision)
        [revision, found] = [state.revision, [...named, ...troubledServices(world, services)].join()];
      return found;
    };
  }, [world, services, shown, selected]);
  const joined = useThrottled(playback, read, 500);
  return useMemo(() => joined.split(',').filter((key) => services.includes(key)), [joined, services]);
}

function useControlPlane(): ControlPlaneInput & Pick<LayoutInput, 'played'> {
  const played = usePlayedCards();
  const opened = useOpenedCard();
  const { world, settings, highlight, playback } = useAppStore();
  const controlPlanes = useStore(world.machinesByRole.cell('control-plane'));
  const first = controlPlanes[0] ?? '';
  const etcd = useStore(world.machinesByRole.cell('etcd'));
  const processes = useStore(world.actorsByMachine.cell(first));
  const detailed = useStore(settings, ({ instruments }) => instruments);
  const named = useStore(highlight, ({ shown }) =>
    shown.some((name) => name.includes('/') && refersTo(name, `nodes/${first}`)),
  );
  const leader = useStore(playback, () =>
    controlPlanes.length > 1
      ? controlPlanes.findIndex((name) => leadsIn(world.get('actors', `${name}/kube-scheduler`)))
      : 0,
  );
  return useMemo(
    () => ({
      controlPlanes,
      leadingScheduler: played ? 0 : leader,
      machineCards: (detailed || named || controlPlanes.length > 1) && processes.includes(`${first}/kubelet`),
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
        machineCards: false,
        detailed: false,
      }),
    }),
    [played, controlPlanes, first, etcd, processes, detailed, named, leader, opened],
  );
}

/** The Services that the cluster creates for itself. */
const SYSTEM_SERVICE = /^services\/(kube-system\/|default\/kubernetes$)/;

/** Storage appears with the first claim, and the registry with its layer, unless details are on or the guide names them. */
function useTraffic(detailed: boolean): TrafficInput {
  const { world, session, highlight } = useAppStore();
  const { quiet, called } = useCalls();
  const shownQuiet = useStore(highlight, ({ shown }) =>
    quiet.some((key) => shown.some((name) => name.includes('/') && refersTo(name, key))),
  );
  const isHidden = useHidden();
  const services = useStore(
    world.byResource.cell('services'),
    useShallow((keys) => keys.filter((key) => !SYSTEM_SERVICE.test(key) && world.filter.shows(key) && !isHidden(key))),
  );
  const actors = useStore(world.actorsByMachine.cell('outside'));
  const entries = useEntries();
  const hasRegistry = useContext(LayersContext).registry === true;
  const hasCloud = useHasCloud();
  const named = useStore(
    highlight,
    useShallow(({ shown }) => shown.filter((name) => actors.includes(`outside/${name}`))),
  );
  const hasClaims = useStore(world.byResource.cell('persistentvolumeclaims'), (keys) => keys.length > 0);
  const used = useStore(
    world.cell('actors', 'users/traffic'),
    useShallow(() => streamsIn(world).map(({ service }) => `services/${service}`)),
  );
  const direct = useStore(world.cell('actors', 'users/traffic'), () => {
    const stream = streamsIn(world).find((one) => one.requestsPerSecond > 0 && rulesFor(entries, one).length === 0);
    return stream && `services/${stream.service}`;
  });
  return useMemo(() => {
    const users = used.length > 0;
    const entrances = [...used, ...entries.flatMap(({ rules }) => rules.map(({ service }) => service))];
    const isRelevant = (id: string): boolean => (id === 'storage' ? hasClaims : id !== 'registry' || hasRegistry);
    // With calls, Services come and go, and must not push aside those that users reach. Which ones are called isn't
    // known while their callers are down, so the order can't depend on that.
    const hasCalls = called.length > 0 || session.file.commands.some(({ command }) => command.type === 'behavior');
    const rankOf = (key: string): number => (hasCalls ? [...entrances, key].indexOf(key) : 0);
    return {
      services: services
        .filter((key) => detailed || shownQuiet || !quiet.includes(key) || entrances.includes(key))
        .sort((a, b) => rankOf(a) - rankOf(b)),
      entries: entries.map(({ key, rules }) => ({ key, service: rules[0]?.service ?? '' })),
      users,
      used,
      internal: hasCalls ? services.filter((key) => !entrances.includes(key)) : [],
      direct,
      hasCloud,
      expectsUsers:
        world.filter.namespace === '' && session.file.commands.some(({ command }) => command.type === 'traffic'),
      outside: componentsAt('outside', 'outside', actors).filter(
        ({ id }) => id !== 'cloud' && (detailed || named.includes(id) || isRelevant(id)),
      ),
    };
  }, [
    world,
    session,
    services,
    quiet,
    called,
    shownQuiet,
    entries,
    used,
    direct,
    actors,
    hasClaims,
    hasRegistry,
    hasCloud,
    detailed,
    named,
  ]);
}
