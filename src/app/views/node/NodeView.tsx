import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { fault } from '../../kit/gestures/actions.ts';
import { navigate, useAppStore, useLocked } from '../../state/index.ts';
import { Button, Menu } from '../../ui/index.ts';
import { Controls, EmptyView, SubjectSelect, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot, type Snapshot } from '../drawing/snapshot.ts';
import { machineActions, toggleOf } from './actions.ts';
import { IMAGE_FLOW, imageFlowFigure, MAX_NODES } from './draw-image-flow.ts';
import { nodeFigure } from './draw.ts';
import { readMachine, type Machine } from './machine.ts';
import { chooseNode, machineNamed, nodeNames } from './subject.ts';

const MAX_OPTIONS = 60;

/** The machine to draw. A large cluster sends its processes and pods only while this asks for them. */
function useMachineName(snapshot: Snapshot): string | undefined {
  const store = useAppStore();
  const subject = useStore(store.view, (state) => state.subject);
  const [previous, setPrevious] = useState<string>();
  const name = machineNamed(snapshot.world, subject) ?? chooseNode(snapshot, previous);
  if (name !== previous) setPrevious(name);
  useEffect(() => {
    store.requestDetails('node view', name ? [`nodes/${name}`] : []);
    return () => store.requestDetails('node view', []);
  }, [store, name]);
  return name;
}

function Actions({ machine }: { readonly machine: Machine }) {
  const { t } = useTexts('nodeView');
  if (!machine.isPowered) return <Button onClick={() => fault('power-on', machine.name)}>{t('action.powerOn')}</Button>;
  const { label, onSelect } = toggleOf(machine.kubelet);
  return (
    <>
      <Button onClick={onSelect}>{label}</Button>
      <Menu items={machineActions(machine)}>
        <Button>{t('action.menu')}</Button>
      </Menu>
    </>
  );
}

/** One machine: its services, its files and images, its pods with their containers, and its heartbeats. */
export function NodeView({ room }: ViewProps) {
  const { t } = useTexts('nodeView');
  const { view, highlight } = useAppStore();
  const snapshot = useSnapshot();
  const isLocked = useLocked();
  const name = useMachineName(snapshot);
  const isAboutCri = useStore(highlight, ({ shown }) => shown.includes('cri'));
  const isFlow = useStore(view, ({ subject }) => subject === IMAGE_FLOW);
  const figure = useMemo(
    () => (isFlow ? imageFlowFigure(snapshot) : name ? nodeFigure(snapshot, name, isAboutCri) : undefined),
    [snapshot, name, isFlow, isAboutCri],
  );
  const machine = name && !isFlow ? readMachine(snapshot, name) : undefined;
  const nodes = nodeNames(snapshot.world);
  const options = [...new Set([...nodes.slice(0, MAX_OPTIONS), ...(name ? [name] : [])])];
  const drawsAll = snapshot.world.machinesByRole.count('worker') <= MAX_NODES;
  const flow = isFlow || drawsAll ? [{ value: IMAGE_FLOW, label: t('flow.title') }] : [];
  return (
    <>
      <Controls>
        {name && (
          <SubjectSelect
            label={t('select')}
            value={isFlow ? IMAGE_FLOW : `nodes/${name}`}
            options={[...options.map((label) => ({ value: `nodes/${label}`, label })), ...flow]}
          />
        )}
        {machine && !isLocked && <Actions machine={machine} />}
      </Controls>
      {figure ? (
        <FittedPicture figure={figure} room={room} />
      ) : name && nodes.includes(name) ? (
        <EmptyView text={t('empty.waiting', { name })} />
      ) : (
        <EmptyView text={name ? t('empty.noKubelet', { name }) : t('empty.noNodes')}>
          <Button onClick={() => navigate({ view: 'control-plane' })}>{t('empty.open')}</Button>
        </EmptyView>
      )}
    </>
  );
}
