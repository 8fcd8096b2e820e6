// Each role's card: what the component sees, and what it can do.
import { useState, type ReactNode } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { store, viewUs } from '../../../app/state/index.ts';
import { Menu, MenuAt } from '../../../app/ui/index.ts';
import { inspectionOf, isReady, type WireChange } from '../../../protocol/index.ts';
import { inputsOf, type NodeInput, type SetInput } from '../logic/inputs.ts';
import { createPod, deletePod, evictPods, markNotReady, removeTaints, type Move } from '../logic/moves.ts';
import { processesOf, type Role } from '../logic/roles.ts';
import { switchItem } from './played.ts';
import type { Moves } from './useMoves.ts';

const SECOND_US = 1_000_000;
/** The heartbeats of this many seconds are drawn. */
const TRACE_SECONDS = 60;
/** A kubelet renews its Lease every 10 seconds by default. */
const LATE_SECONDS = 12;

/** Whether the real component works. After a restart, it first waits for its old leader Lease to expire. */
function stateOf(role: Role): 'running' | 'starting' | 'stopped' {
  const running = processesOf(role, store().world.actualTables).filter(({ state }) => state === 'running');
  const leads = running.some(
    (one) => (inspectionOf(one, 'kube-controller-manager') ?? inspectionOf(one, 'kube-scheduler'))?.leader,
  );
  return leads ? 'running' : running.length > 0 ? 'starting' : 'stopped';
}

export function Card({
  role,
  isPlayed,
  children,
}: {
  readonly role: Role;
  readonly isPlayed: boolean;
  readonly children: ReactNode;
}) {
  const { t } = useTexts('roles');
  const name = useTexts('roleMenu').t(role);
  const [menuAt, setMenuAt] = useState<{ x: number; y: number }>();
  const items = [switchItem(role)];
  const who = t(isPlayed ? 'you' : 'automatic');
  return (
    <div
      className="board__card"
      role="group"
      aria-label={name}
      data-place={role}
      data-played={isPlayed}
      onContextMenu={(event) => (event.preventDefault(), setMenuAt({ x: event.clientX, y: event.clientY }))}
    >
      <p className="board__name">
        <b>{name}</b>
        <Menu items={items} align="end">
          <button type="button" aria-label={`${name}: ${who}`}>
            {who} ▾
          </button>
        </Menu>
      </p>
      {isPlayed ? (
        children
      ) : (
        <p className="board__about">
          {stateOf(role) === 'running' ? t(`does.${role}`) : t(stateOf(role) === 'stopped' ? 'stopped' : 'starting')}
        </p>
      )}
      {menuAt && <MenuAt at={menuAt} items={items} label={name} onClose={() => setMenuAt(undefined)} />}
    </div>
  );
}

/** It keeps the focus after its move has left nothing to do. */
const MoveButton = ({ label, run }: { readonly label: string; readonly run: (() => void) | undefined }) => (
  <button type="button" className="board__button" aria-disabled={!run} onClick={run}>
    {label}
  </button>
);

function Heartbeats({
  node,
  changes,
  nowUs,
}: {
  readonly node: NodeInput;
  readonly changes: readonly WireChange[];
  readonly nowUs: number;
}) {
  const { t } = useTexts('roles');
  const seconds = Math.max(0, Math.floor((nowUs - (node.heartbeatUs ?? -Infinity)) / SECOND_US));
  const beats = changes.filter(({ key }) => key === `leases/kube-node-lease/${node.name}`);
  const path = beats
    .map(({ atUs }) => `H${(TRACE_SECONDS - (nowUs - atUs) / SECOND_US).toFixed(1)}l1 -6l1 9l1 -3`)
    .join('');
  return (
    <span className="board__pulse" data-late={seconds > LATE_SECONDS}>
      <svg viewBox={`0 0 ${TRACE_SECONDS + 3} 11`} preserveAspectRatio="none" aria-hidden="true">
        <path d={`M0 7${path}H${TRACE_SECONDS + 3}`} />
      </svg>
      <span>{seconds === Infinity ? t('never') : t('ago', { seconds })}</span>
    </span>
  );
}

export function NodeController({
  nodes,
  nowUs,
  moves,
}: {
  readonly nodes: readonly NodeInput[];
  readonly nowUs: number;
  readonly moves: Moves;
}) {
  const { t } = useTexts('roles');
  const [picked, pick] = useState('');
  const node = nodes.find(({ name }) => name === picked);
  const changes = store().world.between(nowUs - TRACE_SECONDS * SECOND_US, nowUs);
  const actionFor = (plan: (node: NodeInput, nowUs: number) => Move) =>
    moves.actionFor(node && plan(node, nowUs), () => {
      const current = inputsOf(store().world.tables).nodes.find(({ name }) => name === picked);
      return current && plan(current, viewUs(store().playback.getState()));
    });
  const untaint = actionFor(removeTaints);
  return (
    <>
      <p className="board__about">{t('heartbeats')}</p>
      <div className="board__rows" role="radiogroup" aria-label={t('heartbeats')}>
        {nodes.map((one) => (
          <label key={one.name}>
            <input type="radio" name="role-node" checked={one === node} onChange={() => pick(one.name)} />
            {one.name} <Heartbeats node={one} changes={changes} nowUs={nowUs} />
          </label>
        ))}
      </div>
      <div className="board__actions">
        <MoveButton label={t(untaint ? 'untaint' : 'mark')} run={untaint ?? actionFor(markNotReady)} />
        <MoveButton label={t('evict')} run={actionFor(evictPods)} />
      </div>
    </>
  );
}

const MAX_SLOTS = 10;

export function ReplicaSetController({ sets, moves }: { readonly sets: readonly SetInput[]; readonly moves: Moves }) {
  const { t } = useTexts('roles');
  if (sets.length === 0) return <p className="board__about">{t('noSets')}</p>;
  return (
    <div className="board__rows">
      {sets.map((set) => {
        const { name, desired, pods, record } = set;
        const slots = Array.from({ length: Math.min(MAX_SLOTS, Math.max(desired, pods.length)) }, (_, at) => pods[at]);
        return (
          <div
            key={record.object.metadata.uid}
            className="board__set"
            role="group"
            aria-label={`ReplicaSet ${name}`}
            data-differs={desired !== pods.length}
          >
            <p>
              <b>{name}</b> {t('counts', { desired, actual: pods.length })}
            </p>
            <span className="board__slots">
              {slots.map((pod, at) => (
                <i key={at} data-state={!pod ? 'missing' : isReady(pod) ? 'ready' : 'waiting'} />
              ))}
            </span>
            <div className="board__actions">
              <MoveButton label={t('create')} run={moves.actionFor(createPod(set))} />
              <MoveButton label={t('delete')} run={moves.actionFor(deletePod(set))} />
            </div>
          </div>
        );
      })}
    </div>
  );
}
