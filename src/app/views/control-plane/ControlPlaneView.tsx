import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts, type Translate } from '../../i18n/index.ts';
import { fault, kubectl } from '../../kit/gestures/actions.ts';
import { currentNamespace, navigate, useAppStore, useLocked, type World } from '../../state/index.ts';
import { Button, Menu, Select, type MenuItem } from '../../ui/index.ts';
import { Controls, EmptyView, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { controlPlaneFigure, FOCUSES, type Focus } from './draw.ts';
import { isUp, type Member } from './members.ts';
import type { Version } from './revisions.ts';

const AUTO = 'auto';
const SHAPES = ['circle', 'square', 'star'];
const MAX_USERS = 3;

const focusOf = (name: string | undefined): Focus | undefined =>
  Object.entries(FOCUSES).find(([shown]) => shown === name)?.[1];

function toggle(member: Member): void {
  const { machine, state } = member;
  if (state === 'off') fault('power-on', machine);
  else fault(isUp(member) ? 'stop' : state === 'frozen' ? 'thaw' : 'start', `${machine}/etcd`);
}

/** The users that a RoleBinding in the namespace names, and one that none does. */
function usersIn(world: World, namespace: string): string[] {
  const named = world.byResource
    .keys('rolebindings')
    .filter((key) => key.startsWith(`rolebindings/${namespace}/`))
    .flatMap((key) => (world.object(key)!.object['subjects'] ?? []) as { kind: string; name: string }[])
    .flatMap(({ kind, name }) => (kind === 'User' && /^[\w.:@-]+$/.test(name) ? name : []));
  return [...new Set([...named.slice(0, MAX_USERS), 'guest'])];
}

function sampleRequests(world: World, t: Translate<'controlPlaneView'>): MenuItem[] {
  const namespace = currentNamespace();
  const sample = world.object(`configmaps/${namespace}/sample`);
  const shape = SHAPES[(SHAPES.indexOf(sample?.object['data']?.shape) + 1) % SHAPES.length];
  const pod = 'kubectl run sample --image=nginx:1.27';
  const lines = [
    sample
      ? [t('send.write'), `kubectl patch configmap sample -p '{"data":{"shape":"${shape}"}}'`]
      : [t('send.create'), `kubectl create configmap sample --from-literal=shape=${shape}`],
    [t('send.list'), 'kubectl get pods'],
    [t('send.token'), `${pod} --token=wrong`],
    ...usersIn(world, namespace).map((user) => [t('send.user', { user }), `kubectl get pods --as=${user}`]),
    [t('send.invalid'), 'kubectl create service clusterip sample --tcp=0:80'],
  ] as [string, string][];
  return lines.map(([label, line]) => ({ id: label, label, onSelect: () => kubectl(line) }));
}

/** The latest request's way through the API server, etcd's keys, the watches, and the leaders. */
export function ControlPlaneView({ room }: ViewProps) {
  const { t } = useTexts('controlPlaneView');
  const { view, highlight } = useAppStore();
  const snapshot = useSnapshot();
  const isLocked = useLocked();
  const subject = useStore(view, (state) => state.subject);
  const shown = useStore(highlight, (state) => state.shown);
  const focus = [subject, ...shown].map(focusOf).find(Boolean);
  // A selected revision lasts until the user's next action.
  const act = snapshot.marks.lastAct(snapshot.atUs);
  const [choice, setChoice] = useState<{ readonly version: Version; readonly act: typeof act }>();
  const selected = choice?.act === act ? choice?.version : undefined;
  const figure = useMemo(() => {
    const onSelect = (version: Version): void => setChoice(version === selected ? undefined : { version, act });
    return controlPlaneFigure(snapshot, { focus, selected, onSelect, onToggle: isLocked ? undefined : toggle });
  }, [snapshot, focus, selected, act, isLocked]);
  if (!figure)
    return (
      <EmptyView text={t('empty')}>
        <Button onClick={() => navigate({ view: 'node' })}>{t('openNode')}</Button>
      </EmptyView>
    );
  const options = Object.entries(FOCUSES).map(([value, name]) => ({ value, label: t(`focus.${name}`) }));
  return (
    <>
      <Controls>
        <Select
          label={t('focus.label')}
          value={focusOf(subject) ? subject! : AUTO}
          options={[{ value: AUTO, label: t('focus.auto') }, ...options]}
          onChange={(value) => navigate({ subject: value === AUTO ? undefined : value })}
        />
        <Menu items={sampleRequests(snapshot.world, t)}>
          <Button>{t('send.menu')}</Button>
        </Menu>
      </Controls>
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
