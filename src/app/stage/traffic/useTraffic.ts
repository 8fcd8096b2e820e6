import { useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { troubledServices } from '../../../read-cluster/endpoints.ts';
import { componentsAt } from '../../kit/components/index.ts';
import { isTaught, useStageValue } from '../../kit/steps/useShownAction.ts';
import { waysFrom } from '../../kit/traffic/call-order.ts';
import { rulesFor, useEntries } from '../../kit/traffic/entries.ts';
import { refersTo, useAppStore } from '../../state/index.ts';
import { streamsIn } from '../../state/queries/traffic.ts';
import { useHasCloud } from '../cloud/useCloud.ts';
import { useRevision } from '../desired-state/useWorkloads.ts';
import type { DrawnDisk } from '../disks/useDisks.ts';
import { LayersContext } from '../layers/layers.ts';
import { inCallOrder, type RowInput } from '../layout/service-row.ts';
import type { TrafficInput } from '../layout/traffic.ts';
import { useHidden } from '../useHidden.ts';
import type { StageCalls } from './service-calls.ts';

export interface DrawnApp {
  readonly calls: StageCalls;
  readonly disks: readonly DrawnDisk[];
}

/** The Services that the cluster creates for itself. */
const SYSTEM_SERVICE = /^services\/(kube-system\/|default\/kubernetes$)/;
/** Every stage has room for this many Services, so a selection or a failure needs no new layout. */
const ALWAYS_SHOWN = 2;

/** The row's Services and disks. A lesson or a slide leaves out the quiet Services, unless it names one of them. */
function useRow({ calls: { calls, entrances, quiet }, disks }: DrawnApp, detailed: boolean): RowInput {
  const { world, highlight, selection } = useAppStore();
  const [isHidden, isLesson] = [useHidden(), useStageValue(isTaught)];
  const shown = useStore(highlight, (state) => state.shown);
  const selected = useStore(selection, (state) => state.selected?.key);
  const existing = useStore(world.byResource.cell('services'));
  useRevision();
  const isNamed = (key: string): boolean =>
    key === selected || shown.some((name) => name.includes('/') && refersTo(name, key));
  const left = isLesson && !detailed && !quiet.some(isNamed) ? quiet : [];
  const missing = calls.flatMap(({ to, fails }) => (world.object(to) || (isLesson && !fails) ? [] : to));
  const asked = isLesson || world.isConcealed ? [] : streamsIn(world).filter((one) => one.requestsPerSecond > 0);
  const all = [...new Set([...existing, ...missing, ...asked.map(({ service }) => `services/${service}`)])]
    .sort()
    .filter((key) => !SYSTEM_SERVICE.test(key) && world.filter.shows(key) && !isHidden(key) && !left.includes(key));
  const services = inCallOrder(all, calls, entrances);
  const crowded = services.length > ALWAYS_SHOWN ? services : [];
  const nearestFirst = [...waysFrom(entrances, calls).keys(), ...crowded];
  const callees = nearestFirst.filter(
    (key) => crowded.includes(key!) && calls.some(({ to, fails }) => fails && to === key),
  );
  const outside = disks.filter(({ home }) => home === undefined);
  const urgentDisks = [...outside.filter(({ key }) => isNamed(key)), ...outside.filter(({ isStuck }) => isStuck)];
  const json = JSON.stringify({
    services,
    calls: calls.map(({ from, to }) => ({ from, to })),
    used: entrances,
    named: crowded.filter(isNamed),
    failing: [...new Set([...callees, ...troubledServices(world, crowded)])],
    quiet,
    disks: outside.map(({ key }) => key),
    urgentDisks: outside.length > 1 ? urgentDisks.map(({ key }) => key) : [],
  });
  return useMemo(() => JSON.parse(json) as RowInput, [json]);
}

/** What is under the nodes. The registry appears with its layer, with the details or if the guide names it. */
export function useTraffic(app: DrawnApp, detailed: boolean): TrafficInput {
  const { world, session, highlight } = useAppStore();
  const [row, entries, hasCloud] = [useRow(app, detailed), useEntries(), useHasCloud()];
  const actors = useStore(world.actorsByMachine.cell('outside'));
  const hasRegistry = useContext(LayersContext).registry === true;
  const named = useStore(
    highlight,
    useShallow(({ shown }) => shown.filter((name) => actors.includes(`outside/${name}`))),
  );
  const users = useStore(world.cell('actors', 'users/traffic'), () => streamsIn(world).length > 0);
  const direct = useStore(world.cell('actors', 'users/traffic'), () => {
    const stream = streamsIn(world).find((one) => one.requestsPerSecond > 0 && rulesFor(entries, one).length === 0);
    return stream && `services/${stream.service}`;
  });
  return useMemo(
    () => ({
      ...row,
      entries: entries.map(({ key, rules }) => ({ key, service: rules[0]?.service ?? '' })),
      users,
      direct,
      hasCloud,
      expectsUsers:
        world.filter.namespace === '' && session.file.commands.some(({ command }) => command.type === 'traffic'),
      outside: componentsAt('outside', 'outside', actors).filter(
        ({ id }) => id !== 'cloud' && (detailed || named.includes(id) || id !== 'registry' || hasRegistry),
      ),
    }),
    [world, session, row, entries, users, direct, actors, hasRegistry, hasCloud, detailed, named],
  );
}
