import { useEffect, useEffectEvent, useRef, useState, type KeyboardEvent } from 'react';
import { translate, useTexts } from '../../i18n/index.ts';
import { actionLabel, commandText, faultsFor, repairLabel, runFault, type FaultTool } from '../../kit/faults/index.ts';
import { describeTool, faultTools } from '../../kit/faults/menus.ts';
import { store, useConcealed, useLocked } from '../../state/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import { focusGuide } from '../column/panes.ts';
import { HiddenInChallenge } from '../HiddenInChallenge.tsx';
import { DragPreview } from './DragPreview.tsx';
import { effectOf } from './fault-effect.ts';
import type { RailPanelProps } from './Rail.tsx';
import { targetGroups, type ListedTarget } from './target-groups.ts';
import { targetsAt, useDragOnto, type Judgement } from './useDragOnto.ts';
import { Slot } from '../../feature-api/Slot.tsx';

/** Lists faults. The user drags one onto a target, or selects it and then picks a target with the keyboard. */
export function BreakPanel(props: RailPanelProps) {
  const [isLocked, isConcealed] = [useLocked(), useConcealed()];
  if (isConcealed && store().concealment.isChallenge) return <HiddenInChallenge control="faults" />;
  return isLocked ? <Slot name="lockedBreakPanel" /> : <Faults {...props} />;
}

/** The tools that are always in sight, in this order. The others are under "More faults". */
const COMMON: readonly FaultTool[] = ['power-off', 'crash-container', 'cut', 'stop', 'repair'];

/** What dropping a tool on an element would do. */
const judge =
  (breakage: FaultTool, onDone?: () => void) =>
  (at: Element): Judgement | null => {
    const t = translate('rail');
    const found = targetsAt(at);
    for (const { target, element } of found) {
      const [blow] = faultsFor(breakage, target);
      if (blow)
        return {
          fits: true,
          says: t('letGoTo', { words: actionLabel(blow) }),
          element,
          act: () => (runFault(blow), onDone?.()),
        };
    }
    if (found.length === 0) return null;
    const { title: what, needs } = describeTool(breakage);
    return {
      fits: false,
      says: t('itNeeds', { needs }),
      act: () => store().tell({ tone: 'info', key: 'wrong-fault-target', params: { what, needs } }),
    };
  };

function Faults({ sheet }: RailPanelProps) {
  const { t } = useTexts('rail');
  const [aiming, setAiming] = useState<FaultTool | null>(null);
  const { draggedItem, grab, wasDragged } = useDragOnto();
  const list = useRef<HTMLDivElement>(null);
  const tools = faultTools();
  const rare = tools.filter((tool) => !COMMON.includes(tool));
  const back = (): void => {
    setAiming(null);
    requestAnimationFrame(() => list.current?.querySelector<HTMLElement>(`[data-breakage="${aiming}"]`)?.focus());
  };
  // A sheet covers the guide, which says what the fault did.
  const done = sheet ? focusGuide : back;
  const row = (breakage: FaultTool) => {
    const { icon, title, effect } = describeTool(breakage);
    return (
      <li key={breakage}>
        <button
          type="button"
          data-breakage={breakage}
          className="rail__item"
          aria-label={title}
          aria-description={effect}
          onPointerDown={(event) => grab(event, { name: title, judge: judge(breakage, sheet && focusGuide) })}
          onClick={() => wasDragged() || setAiming(breakage)}
        >
          <Icon name={icon} />
          <span className="rail__words">
            <b>{title}</b>
            <small data-text={effect} />
          </span>
        </button>
      </li>
    );
  };
  return (
    <>
      {aiming !== null && <Targets breakage={aiming} onBack={back} onDone={done} />}
      <div ref={list} hidden={aiming !== null}>
        <p className="rail__hint">{sheet ? t('breakHintSheet') : t('hint')}</p>
        <ul className="rail__items">{COMMON.filter((tool) => tools.includes(tool)).map(row)}</ul>
        <details className="rail__fold" hidden={rare.length === 0}>
          <summary>{t('moreFaults')}</summary>
          <ul className="rail__items">{rare.map(row)}</ul>
        </details>
        <Slot name="breakPanel" />
      </div>
      {draggedItem && <DragPreview {...draggedItem} />}
    </>
  );
}

/** While the user is picking a target, a click on the stage applies the fault instead of opening the inspector. */
function useAim(judge: (at: Element) => Judgement | null, onStruck: () => void): void {
  const press = useEffectEvent((event: MouseEvent): void => {
    if (!(event.target instanceof Element) || !event.target.closest('#stage')) return;
    const judgement = judge(event.target);
    if (!judgement) return;
    event.stopPropagation();
    judgement.act();
    if (judgement.fits) onStruck();
  });
  useEffect(() => {
    document.addEventListener('click', press, true);
    return () => document.removeEventListener('click', press, true);
  }, []);
}

interface TargetsProps {
  readonly breakage: FaultTool;
  readonly onBack: () => void;
  readonly onDone: () => void;
}

/** Lists a fault's targets in groups that fold. Arrow keys move through them, and Escape goes back. */
function Targets({ breakage, onBack, onDone }: TargetsProps) {
  const { t } = useTexts('rail');
  const list = useRef<HTMLUListElement>(null);
  const [groups] = useState(() => targetGroups(breakage));
  const { title } = describeTool(breakage);
  useAim(judge(breakage), onDone);
  useEffect(() => list.current?.querySelector('button')?.focus(), []);
  const press = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === 'Escape') return (event.preventDefault(), onBack());
    if (step === undefined) return;
    const stops = [...(list.current?.querySelectorAll<HTMLElement>('summary, [open] button') ?? [])];
    event.preventDefault();
    stops.at((stops.indexOf(document.activeElement as HTMLElement) + step) % stops.length)?.focus();
  };
  const row = ({ action, name: target }: ListedTarget) => {
    const [name, effect] = breakage === 'repair' ? [repairLabel(action)] : [target, effectOf(action)];
    return (
      <li key={commandText(action)}>
        <button
          type="button"
          className="rail__item rail__item--target"
          aria-description={effect}
          aria-label={name}
          onClick={() => (runFault(action), onDone())}
        >
          <span className="rail__words">
            <b>{name}</b>
            <small data-text={effect} />
          </span>
        </button>
      </li>
    );
  };
  return (
    <div onKeyDown={press}>
      <Button look="quiet" className="rail__back" autoFocus={groups.length === 0} onClick={onBack}>
        <Icon name="chevronLeft" size={14} />
        {title}
      </Button>
      <p className="rail__hint">
        {groups.length > 0 ? t('chooseTarget') : t(`none.${breakage === 'repair' ? 'repair' : 'other'}`)}
      </p>
      <ul ref={list} className="rail__items" aria-label={t('targetsOf', { fault: title })}>
        {groups.map(([heading, targets], index) => (
          <li key={heading}>
            <details className="rail__fold" open={index === 0 || breakage === 'repair'}>
              <summary>{heading}</summary>
              <ul className="rail__items" aria-label={heading}>
                {targets.map(row)}
              </ul>
            </details>
          </li>
        ))}
      </ul>
    </div>
  );
}
