import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { nameIn, splitObjectKey } from '../../../read-cluster/objects.ts';
import { translate, useTexts } from '../../i18n/index.ts';
import { store, useConcealed, type Target, type InspectorTab } from '../../state/index.ts';
import { Icon, IconButton, Tabs } from '../../ui/index.ts';
import { useIsHandheld } from '../../ui/useBreakpoint.ts';
import { EventList } from '../EventList.tsx';
import { RequestsAbout } from '../RequestsAbout.tsx';
import { Inside, MachineInside } from './Inside.tsx';
import { Lineage } from './Lineage.tsx';
import { Overview } from './Overview.tsx';
import { StageKey } from './StageKey.tsx';
import { Why } from './Why.tsx';
import './inspector.css';
import { lazy } from '../../ui/lazy.tsx';
import { Slot } from '../../feature-api/Slot.tsx';
import { RelatedViews } from './RelatedViews.tsx';

/** Loaded lazily, because the editor is large and the inspector loads with the page. */
const Yaml = lazy(() => import('./Yaml.tsx').then((module) => module.Yaml));

const USERS = 'users/traffic';
const OBJECT: readonly InspectorTab[] = ['overview', 'why', 'yaml', 'events', 'requests'];
const PROCESS: readonly InspectorTab[] = ['overview', 'why', 'inside'];
const IN_CHALLENGE: readonly InspectorTab[] = ['overview', 'yaml', 'events'];

/** Nodes get an extra tab that lists their daemons. */
const tabsOf = ({ kind, key }: Target): readonly InspectorTab[] =>
  kind === 'actor' ? PROCESS : key.startsWith('nodes/') ? [...OBJECT, 'inside'] : OBJECT;

export interface InspectorProps {
  readonly onClose: () => void;
  readonly actions?: ReactNode;
  /** The scale buttons, for which a phone's picture has no room. */
  readonly scaling?: ReactNode;
}

/** Shows the selected object or process in several tabs. */
export function Inspector({ onClose, actions, scaling }: InspectorProps) {
  const { t } = useTexts('panels');
  const { selected: target, view, showTab } = useStore(store().selection);
  const isConcealed = useConcealed();
  const isHandheld = useIsHandheld();
  if (!target) return <StageKey onClose={onClose} />;
  const tabs = tabsOf(target).filter((tab) => !isConcealed || IN_CHALLENGE.includes(tab));
  const shown = tabs.includes(view) ? view : 'overview';
  return (
    <div className="inspector" data-tab={shown}>
      <header className="inspector__head">
        <h2 className="inspector__name">{target.key === USERS ? translate('stage')('users') : nameIn(target.key)}</h2>
        {target.key !== USERS && <WhatItIs target={target} />}
        {isHandheld && actions}
        <IconButton label={t('inspector.close')} onClick={onClose}>
          <Icon name="close" />
        </IconButton>
      </header>
      {isHandheld && scaling}
      <div className="inspector__context">
        <Lineage target={target} />
        {!isHandheld && actions}
        {!isConcealed && <RelatedViews target={target} />}
        {!isConcealed && <Slot name="inspector" target={target} />}
      </div>
      <Tabs
        className="inspector__tabs"
        label={t('inspector.views')}
        value={shown}
        onChange={(id) => showTab(id as InspectorTab)}
        tabs={tabs.map((id) => ({ id, label: t(`inspector.tabs.${id}`) }))}
      >
        <View tab={shown} target={target} key={target.key} />
      </Tabs>
    </div>
  );
}

function View({ tab, target }: { readonly tab: InspectorTab; readonly target: Target }) {
  switch (tab) {
    case 'overview':
      return <Overview target={target} />;
    case 'why':
      return <Why target={target} />;
    case 'yaml':
      return <Yaml target={target} />;
    case 'events':
      return <EventList about={target.key} />;
    case 'requests':
      return <RequestsAbout about={target.key} />;
    case 'inside':
      return target.kind === 'actor' ? <Inside actor={target.key} /> : <MachineInside name={target.key.slice(6)} />;
  }
}

/** Shows the target's kind and, unless it's the default, its location. */
function WhatItIs({ target: { kind, key } }: { readonly target: Target }) {
  const { t } = useTexts('panels');
  const { world } = store();
  const { resource, namespace } = splitObjectKey(key);
  const said = useStore(world.cell('objects', key), (record) => record?.object['kind'] as string | undefined);
  const machine = useStore(world.cell('machines', key.slice(0, key.indexOf('/'))));
  // Only the resource is known if the object was deleted or is summarized in a large cluster.
  const name = said ?? resource;
  const words =
    kind === 'actor'
      ? machine && machine.role !== 'outside'
        ? t('inspector.process', { machine: machine.name })
        : t('inspector.outside')
      : namespace === '' || namespace === 'default'
        ? name
        : t('inspector.in', { kind: name, namespace });
  return <span className="inspector__kind">{words}</span>;
}
