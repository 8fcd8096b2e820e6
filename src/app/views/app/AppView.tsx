import { useMemo, useState, type HTMLAttributes, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { editBehavior } from '../../kit/stand-ins/edit-behavior.ts';
import { kubectl, strikeAll } from '../../kit/gestures/actions.ts';
import { targetAt } from '../../kit/gestures/targets.ts';
import { runScale } from '../../kit/changes/scale.ts';
import { replicasIn } from '../../../read-cluster/zone-replicas.ts';
import { namespaceFlag, type Store, useAppStore, useLocked } from '../../state/index.ts';
import { Button, Menu } from '../../ui/index.ts';
import { Controls, EmptyNamespace, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { callsFigure } from './calls/figure.ts';
import { callGraph } from './calls/graph.ts';
import { rowOf, type CallGraph } from './calls/model.ts';
import type { AppActions } from './context.ts';
import { permissionsFigure } from './draw-permissions.ts';
import { appFacts } from './facts.ts';
import { appFigure } from './figure.ts';
import { defaultMode, modesOf, type Mode } from './mode.ts';
import type { AppFacts, Row } from './model.ts';
import { permissionsOf, shownUsers, type NamespacePermissions } from './permissions.ts';
import { MAX_PLACES, zonesOf } from './places.ts';

/** A second click can come before etcd has the first one, so it counts from what was last asked for. */
function createScaler(store: Store): NonNullable<AppActions['scale']> {
  const requested = new Map<string, number>();
  return ({ key, kind, name, namespace }: Row, step) => {
    store.stepView.leave();
    const current = requested.get(key) ?? Number(store.world.object(key)?.object['spec']?.replicas ?? 0);
    const replicas = Math.max(0, current + step);
    const line = `kubectl scale ${kind.toLowerCase()}/${name} --replicas=${replicas}${namespaceFlag(namespace)}`;
    requested.set(key, replicas);
    const forget = (): unknown => requested.get(key) === replicas && requested.delete(key);
    void runScale(key, replicas, line, store).finally(forget);
  };
}

const isZoneOff = ({ world }: Store, zone: string): boolean =>
  world.nodesByZone.keys(zone).every((name) => !world.get('machines', name)!.powered);

function switchZone(store: Store, zone: string): void {
  const turnsOn = isZoneOff(store, zone);
  const machines = [...store.world.nodesByZone.keys(zone), ...replicasIn(store.world, zone)].filter(
    (name) => store.world.get('machines', name)!.powered !== turnsOn,
  );
  strikeAll(turnsOn ? 'power-on' : 'power-off', machines);
}

/** The columns' headers do the same, so it appears only if some zones have no column. */
function ZoneMenu() {
  const { t } = useTexts('appView');
  const store = useAppStore();
  const items = [...zonesOf(store.world).keys()].map((zone) => ({
    id: zone,
    label: t(isZoneOff(store, zone) ? 'powerOn' : 'powerOff', { name: zone }),
    onSelect: () => switchZone(store, zone),
  }));
  return (
    items.length > MAX_PLACES && (
      <Menu items={items}>
        <Button>{t('zonePower')}</Button>
      </Menu>
    )
  );
}

interface ModeSwitchProps {
  readonly modes: readonly Mode[];
  readonly mode: Mode;
  /** Whether the grid's columns are nodes, as in a small cluster with one zone. */
  readonly isByNode: boolean;
  readonly onChange: (mode: Mode) => void;
}

function ModeSwitch({ modes, mode, isByNode, onChange }: ModeSwitchProps) {
  const { t } = useTexts('appView');
  return (
    <div role="group" aria-label={t('mode.label')} className="view-bar__switch">
      {modes.map((one) => (
        <button key={one} type="button" aria-pressed={one === mode} onClick={() => onChange(one)}>
          {t(`mode.${one === 'zones' && isByNode ? 'nodes' : one}`)}
        </button>
      ))}
    </div>
  );
}

/**
 * The keys of the cards that are selected and highlighted. A pod stands for its workload. Escape, or a click on the
 * background, clears both.
 */
function useFocus(graph: CallGraph | undefined) {
  const [pointed, setPointed] = useState<string>();
  const { selection } = useAppStore();
  const chosen = useStore(selection, ({ selected }) => selected?.key);
  const cardOf = (key: string | undefined): string | undefined =>
    graph?.cards.find((card) => card.key === key || rowOf(card)?.pods.some((pod) => pod.key === key))?.key;
  const point = ({ target }: SyntheticEvent): void => setPointed(targetAt(target)?.target.key);
  const leave = (): void => setPointed(undefined);
  const clear = (): void => {
    leave();
    selection.getState().select(null);
  };
  const handlers: HTMLAttributes<HTMLElement> | undefined = graph && {
    className: 'diagram',
    onPointerOver: point,
    onFocus: point,
    onPointerLeave: leave,
    onBlur: leave,
    onKeyDown: ({ key }) => key === 'Escape' && clear(),
    onClick: ({ target }) => (target as Element).closest('.diagram :is([aria-label], button)') ?? clear(),
  };
  return { selected: cardOf(chosen), highlighted: cardOf(pointed) ?? cardOf(chosen), handlers };
}

/** What the user's application is made of, and what is affected. */
export function AppView({ room }: ViewProps) {
  const { t } = useTexts('appView');
  const store = useAppStore();
  const snapshot = useSnapshot();
  const [isLocked, language] = [useLocked(), useLanguage()];
  const [scale] = useState(() => createScaler(store));
  const activity = useStore(store.activity.state);
  const facts = useMemo(() => appFacts(snapshot), [snapshot]);
  const graph = useMemo(() => facts && callGraph(snapshot, facts), [snapshot, facts]);
  // The user's choice lasts until the activity or the lesson's step asks for something else.
  const topic = [activity.kind, activity.lesson, ...store.highlight.getState().shown].join();
  const [chosen, setChosen] = useState<{ readonly topic: string; readonly mode: Mode }>();
  const modes = facts ? modesOf(snapshot, facts, Boolean(graph)) : [];
  const usual =
    shownUsers(snapshot).length > 0 ? 'permissions' : graph ? defaultMode(snapshot, facts!, activity) : 'zones';
  const mode = chosen?.topic === topic && modes.includes(chosen.mode) ? chosen.mode : usual;
  const { selected, highlighted, handlers } = useFocus(mode === 'calls' ? graph : undefined);
  // Most snapshots change nothing that is drawn, and then the picture isn't laid out or rendered again.
  const json = useMemo(() => {
    if (facts && mode === 'permissions') return JSON.stringify(permissionsOf(snapshot, facts));
    return JSON.stringify((mode === 'calls' ? graph : facts) ?? null);
  }, [mode, graph, facts, snapshot]);
  const figure = useMemo(() => {
    const data = JSON.parse(json) as AppFacts | CallGraph | NamespacePermissions[] | null;
    if (!data) return undefined;
    if (Array.isArray(data)) return { ...permissionsFigure(data), language };
    const actions: AppActions = {
      scale,
      select: editBehavior,
      ...(!isLocked && { switchPower: ({ id }) => switchZone(store, id) }),
    };
    const drawn =
      'edges' in data
        ? callsFigure(data, store.world, actions, { selected, highlighted })
        : appFigure(data, store.world, actions);
    return { ...drawn, language };
  }, [json, store, scale, isLocked, language, selected, highlighted]);
  if (!figure)
    return (
      <EmptyNamespace text={t('empty')}>
        <Button look="primary" onClick={() => kubectl('kubectl create deployment web --image=nginx:1.27 --replicas=3')}>
          {t('create')}
        </Button>
      </EmptyNamespace>
    );
  return (
    <>
      <Controls>
        {modes.length > 1 && (
          <ModeSwitch
            modes={modes}
            mode={mode}
            isByNode={facts!.places[0]?.kind === 'node'}
            onChange={(next) => setChosen({ topic, mode: next })}
          />
        )}
        {!isLocked && <ZoneMenu />}
      </Controls>
      <div {...handlers}>
        <FittedPicture key={mode} figure={figure} room={room} />
      </div>
    </>
  );
}
