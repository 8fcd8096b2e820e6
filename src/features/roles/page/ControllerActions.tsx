import { useTexts } from '../../../app/i18n/index.ts';
import { Trace } from '../../../app/stage/heartbeats/Heartbeats.tsx';
import { beatsOf, lastBeatUs, tracePath } from '../../../app/stage/heartbeats/trace.ts';
import type { Size } from '../../../app/kit/look/geometry.ts';
import { PLAYED } from '../../../app/stage/layout/played.ts';
import { store } from '../../../app/state/index.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { inputsOf, type Inputs, type NodeInput, type SetInput } from '../logic/inputs.ts';
import { createPod, deletePod, evictPods, markNotReady, removeTaints, type Move } from '../logic/moves.ts';
import { MoveButton } from './MoveButton.tsx';
import { currentRoles } from './played.ts';
import { actionFor } from './send-move.ts';

type Verb = 'mark' | 'untaint' | 'evict' | 'create' | 'delete';

interface Props extends Size {
  readonly inputs: Inputs;
  readonly nowUs: number;
}

/** Each node's heartbeats and each ReplicaSet's count, with what its controller can do about them. */
export function ControllerActions({ inputs, nowUs, width, height }: Props) {
  const { t } = useTexts('roles');
  const { world } = store();
  const roles = currentRoles();
  const [nodes, sets] = [roles.includes('node') ? inputs.nodes : [], roles.includes('replicaset') ? inputs.sets : []];
  const hasRows = width >= 330 && height >= PLAYED.head + (nodes.length + sets.length) * (PLAYED.row - 2);
  const beats = beatsOf(
    world,
    nodes.map(({ name }) => name),
    nowUs,
  );
  function button<Input extends NodeInput | SetInput>(
    verb: Verb,
    input: Input,
    plan: (input: Input, nowUs: number) => Move,
  ) {
    // An earlier move in the queue may change the objects that this one sends.
    const refreshed = (us: number): Move | undefined => {
      const now = inputsOf(world.tables);
      const current = [...now.nodes, ...now.sets].find(({ record }) => keyOf(record) === keyOf(input.record));
      return current && plan(current as Input, us);
    };
    return (
      <MoveButton
        run={actionFor((us) => plan(input, us), refreshed)}
        aria-label={t(`${verb}.label`)}
        title={t(`${verb}.effect`)}
      >
        {t(`${verb}.${hasRows ? 'label' : 'short'}`)}
      </MoveButton>
    );
  }
  return (
    <div className="role-list nowheel" data-rows={hasRows}>
      {nodes.map((node) => {
        const [{ name }, ageUs] = [node, nowUs - lastBeatUs(world, node.name)];
        return (
          <div key={name} className="role-node" role="group" aria-label={t('heartbeats', { name })}>
            <Trace node={name} label={name} path={tracePath(beats.get(name)!, nowUs)} ageUs={ageUs} width={170}>
              <span className="role-age">{ageUs >= 0 && t('ago', { seconds: Math.floor(ageUs / SECOND_US) })}</span>
            </Trace>
            {removeTaints(node).requests.length > 0
              ? button('untaint', node, removeTaints)
              : button('mark', node, markNotReady)}
            {button('evict', node, evictPods)}
          </div>
        );
      })}
      {sets.map((set) => (
        <div key={keyOf(set.record)} className="role-set" role="group" aria-label={t('replicas', { name: set.name })}>
          <p data-differs={set.desired !== set.pods.length} title={set.name}>
            <b>{set.name}</b>{' '}
            <span>{t(hasRows ? 'counts' : 'countsShort', { desired: set.desired, actual: set.pods.length })}</span>
          </p>
          {button('create', set, createPod)}
          {button('delete', set, deletePod)}
        </div>
      ))}
      {nodes.length + sets.length === 0 && <p className="component__line">{t('noSets')}</p>}
    </div>
  );
}
