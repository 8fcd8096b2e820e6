import { useState } from 'react';
import { useStore } from 'zustand';
import { arePoliciesEnforced } from '../../../read-cluster/nodes.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, voidsStorm } from '../../state/index.ts';
import { copyText, Icon, IconButton } from '../../ui/index.ts';
import { DragPreview } from './DragPreview.tsx';
import { iconOf, buildAction, offeredBuildActions, type BuildActionId } from './build-actions.ts';
import { build } from './build-queue.ts';
import type { RailPanelProps } from './Rail.tsx';
import { targetsAt, useDragOnto, type Judgement } from './useDragOnto.ts';
import { Slot } from '../../feature-api/Slot.tsx';

/** Lists what can be added to the cluster, by dragging onto the stage or by clicking. */
export function BuildPanel({ sheet }: RailPanelProps) {
  const { t } = useTexts('rail');
  const { draggedItem, grab, wasDragged } = useDragOnto();
  const inStorm = useStore(store().playback, voidsStorm('traffic'));
  const isEnforced = useStore(store().playback, ({ topology }) => arePoliciesEnforced(store().world, topology));
  const effect = (id: BuildActionId): string =>
    t(id === 'networkpolicy' && !isEnforced ? 'notEnforced' : `plants.${id}`);
  const put = (id: BuildActionId, at?: Element): void => {
    if (build(id, at && targetsAt(at)[0]?.target)) sheet?.close();
  };
  const judge =
    (id: BuildActionId) =>
    (at: Element): Judgement => {
      const how = buildAction(id, targetsAt(at)[0]?.target);
      const missing =
        id === 'service' ? 'nothingToExpose' : id === 'autoscaler' ? 'nothingToAutoscale' : 'nothingToAsk';
      if (!how) return { fits: false, says: t(missing), act: () => put(id, at) };
      return { fits: true, says: t('letGoToAdd'), act: () => put(id, at) };
    };
  return (
    <>
      <p className="rail__hint">{sheet ? t('buildHintSheet') : t('hint')}</p>
      <Slot name="buildPanel" />
      <ul className="rail__items">
        {offeredBuildActions(inStorm).map((id) => (
          <li key={id} className="rail__row">
            <button
              type="button"
              className="rail__item"
              aria-label={t(`kinds.${id}`)}
              aria-description={effect(id)}
              onPointerDown={(event) => grab(event, { name: t(`kinds.${id}`), judge: judge(id) })}
              onClick={() => wasDragged() || put(id)}
            >
              <Icon name={iconOf(id)} />
              <span className="rail__words">
                <b>{t(`kinds.${id}`)}</b>
                <small data-text={effect(id)} />
              </span>
            </button>
            <CopyLine id={id} />
          </li>
        ))}
      </ul>
      {draggedItem && <DragPreview {...draggedItem} />}
    </>
  );
}

/** Copies the action's command without running it. */
function CopyLine({ id }: { readonly id: BuildActionId }) {
  const { t } = useTexts('rail');
  const [copied, setCopied] = useState(false);
  const copy = async (): Promise<void> => {
    const example = id === 'autoscaler' ? 'autoscale deployment NAME --max=10' : 'expose deployment NAME --port=80';
    const { line, before = [] } = buildAction(id) ?? { line: `kubectl ${example}` };
    if (!(await copyText([...before, line].join('\n')))) return;
    setCopied(true);
    setTimeout(() => setCopied(false), 2_000);
  };
  return (
    <IconButton label={copied ? t('copied') : t('copyLine', { kind: t(`kinds.${id}`) })} onClick={() => void copy()}>
      <Icon name="copy" size={14} />
    </IconButton>
  );
}
