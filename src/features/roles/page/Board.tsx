import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import { useStageSize } from '../../../app/stage/useStageSize.ts';
import { ColorsContext, useAssignedColors } from '../../../app/stage/workload-colors.ts';
import { pageState, store } from '../../../app/state/index.ts';
import { memoryText } from '../../../app/ui/amounts.ts';
import { useSnapshot } from '../../../app/views/drawing/snapshot.ts';
import { useHasTraffic, UsersStrip } from '../../../app/views/frame/UsersStrip.tsx';
import { inputsOf } from '../logic/inputs.ts';
import { bind } from '../logic/moves.ts';
import { BoardNode } from './BoardNode.tsx';
import { Card, NodeController, ReplicaSetController } from './cards.tsx';
import { currentRoles } from './played.ts';
import { PodTile } from './PodTile.tsx';
import { useMoves, type Moves } from './useMoves.ts';
import { usePodDrag } from './usePodDrag.ts';
import './board.css';

/** The room that three cards above three nodes need, in em. */
const [WIDTH, HEIGHT] = [56, 35];
const MIN_TYPE = 12;
const NARROW_PIXELS = 620;
/** Below this height, as with a panel open, the board drops details to keep the nodes in sight. */
const SHORT_PIXELS = 400;

const classOf = (width: number, height: number): string =>
  width < NARROW_PIXELS ? 'board board--narrow' : height < SHORT_PIXELS ? 'board board--short' : 'board';

/** While presenting, the page has no time controls, so this bar has one. */
function ApiServer({ last, isBrief }: Pick<Moves, 'last'> & { readonly isBrief: boolean }) {
  const { t } = useTexts('roles');
  const isPresenting = useStore(pageState, ({ presenting }) => presenting);
  const isPaused = useStore(store().playback, ({ clock }) => clock.paused);
  return (
    <p className="board__api" data-place="api" role="status">
      <b>kube-apiserver</b>
      <span>{(isBrief ? last?.brief : last?.request) ?? t('api')}</span>
      {last && <b>→ {last.response}</b>}
      {isPresenting && (
        <button type="button" className="board__button" onClick={() => store().replay.toggle()}>
          {t(isPaused ? 'play' : 'pause')}
        </button>
      )}
    </p>
  );
}

/** Takes the stage's place while a role is played. It draws only API objects and the users' results. */
export function Board() {
  const { t } = useTexts('roles');
  const board = useRef<HTMLElement>(null);
  const { width = 0, height = 0 } = useStageSize(board) ?? {};
  const { world, atUs } = useSnapshot();
  const { nodes, sets, unscheduled } = inputsOf(world.tables);
  const roles = currentRoles();
  const moves = useMoves(board);
  const [picked, pick] = useState('');
  const pod = roles.includes('scheduler')
    ? (unscheduled.find(({ object }) => object.metadata.uid === picked) ?? unscheduled[0])
    : undefined;
  const bindTo = (node: string) => moves.actionFor(pod && bind(pod, node));
  const drag = usePodDrag(pick, (node) => bindTo(node)?.());
  const fontSize = Math.max(
    MIN_TYPE,
    Math.min(width / WIDTH, height / (HEIGHT + 10 * Math.floor((nodes.length - 1) / 4))),
  );
  const zoom = Math.max(1, fontSize / 14);
  const memory = pod?.pod!.requests.memoryBytes;
  return (
    <section ref={board} className={classOf(width, height)} style={{ fontSize }} aria-label={t('label')}>
      <ColorsContext value={useAssignedColors(store().world)}>
        <div className="board__plane">
          <Card role="node" isPlayed={roles.includes('node')}>
            <NodeController nodes={nodes} nowUs={atUs} moves={moves} />
          </Card>
          <Card role="replicaset" isPlayed={roles.includes('replicaset')}>
            <ReplicaSetController sets={sets} moves={moves} />
          </Card>
          <Card role="scheduler" isPlayed={roles.includes('scheduler')}>
            <p className="board__about">{t('unscheduled')}</p>
            <div className="board__pods">
              {unscheduled.map((one) => (
                <PodTile
                  key={one.object.metadata.uid}
                  pod={one}
                  aria-pressed={one === pod}
                  {...drag.propsOf(one.object.metadata.uid!)}
                />
              ))}
            </div>
            <p className="board__prompt" data-due={!!pod}>
              {t(pod ? 'drag' : 'allBound')} {!!memory && t('memory', { memory: memoryText(memory) })}
            </p>
          </Card>
          <ApiServer last={moves.last} isBrief={width < NARROW_PIXELS} />
        </div>
        <div className="board__nodes">
          {nodes.map((node) => (
            <BoardNode
              key={node.name}
              node={node}
              dragged={drag.over === node.name ? pod : undefined}
              onBind={bindTo(node.name)}
            />
          ))}
        </div>
        {useHasTraffic() && width > 0 && <UsersStrip zoom={zoom} width={Math.floor((width - 2 * fontSize) / zoom)} />}
      </ColorsContext>
    </section>
  );
}
