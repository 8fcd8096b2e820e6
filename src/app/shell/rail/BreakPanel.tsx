import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { translate, useTexts } from '../../i18n/index.ts';
import {
  actionLabel,
  commandText,
  describeTool,
  faultsFor,
  faultTools,
  possibleFaults,
  runFault,
  targetLabel,
  type FaultAction,
  type FaultTool,
} from '../../registry/faults/index.ts';
import { openRepairs } from '../../registry/faults/repairs.ts';
import { store, useConcealed, useLocked } from '../../state/index.ts';
import { Button, Icon, useThrottled } from '../../ui/index.ts';
import { focusGuide } from '../column/panes.ts';
import { HiddenInChallenge } from '../HiddenInChallenge.tsx';
import { DragPreview } from './DragPreview.tsx';
import { effectOf } from './fault-effect.ts';
import type { RailPanelProps } from './Rail.tsx';
import { targetsAt, useDragOnto, type Judgement } from './useDragOnto.ts';
import { Slot } from '../../registry/feature/Slot.tsx';

/** Lists faults. The user drags one onto a target, or selects it and then picks a target with the keyboard. */
export function BreakPanel(props: RailPanelProps) {
  const [isLocked, isConcealed] = [useLocked(), useConcealed()];
  if (isConcealed && store().concealment.isChallenge) return <HiddenInChallenge control="faults" />;
  return isLocked ? <Slot name="lockedBreakPanel" /> : <Faults {...props} />;
}

const isBroken = (): boolean => openRepairs().length > 0;

/** Repair comes first while something is broken. */
function useTools(): readonly FaultTool[] {
  const first: FaultTool[] = useThrottled(store().playback, isBroken, 250) ? ['repair'] : [];
  return [...new Set([...first, ...faultTools()])];
}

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
    const wrong = describeTool(breakage).needs;
    return {
      fits: false,
      says: t('itNeeds', { needs: wrong }),
      act: () =>
        store().tell({
          tone: 'info',
          key: 'wrong-fault-target',
          params: { what: describeTool(breakage).name, needs: wrong },
        }),
    };
  };

function Faults({ sheet }: RailPanelProps) {
  const { t } = useTexts('rail');
  const [aiming, setAiming] = useState<FaultTool | null>(null);
  const { draggedItem, grab, wasDragged } = useDragOnto();
  const list = useRef<HTMLUListElement>(null);
  const tools = useTools();
  const back = (): void => {
    const was = aiming;
    setAiming(null);
    requestAnimationFrame(() => list.current?.querySelector<HTMLElement>(`[data-breakage="${was ?? ''}"]`)?.focus());
  };
  // A sheet covers the guide, which says what the fault did.
  const done = sheet ? focusGuide : back;
  if (aiming !== null) return <Targets breakage={aiming} judge={judge(aiming)} onBack={back} onDone={done} />;
  return (
    <>
      <Slot name="breakPanel" />
      <p className="rail__hint">{sheet ? t('breakHintSheet') : t('breakHint')}</p>
      <ul className="rail__items" ref={list}>
        {tools.map((breakage) => (
          <li key={breakage} className="rail__row">
            <button
              type="button"
              data-breakage={breakage}
              className={`rail__item ${breakage === 'repair' ? 'rail__item--repair' : 'rail__item--break'}`}
              aria-label={describeTool(breakage).name}
              aria-description={describeTool(breakage).effect}
              onPointerDown={(event) =>
                grab(event, { name: describeTool(breakage).name, judge: judge(breakage, sheet && focusGuide) })
              }
              onClick={() => wasDragged() || setAiming(breakage)}
            >
              <Icon name={describeTool(breakage).icon} />
              <span className="rail__words">
                <b>{describeTool(breakage).name}</b>
                <small data-text={describeTool(breakage).effect} />
              </span>
            </button>
          </li>
        ))}
      </ul>
      {draggedItem && <DragPreview {...draggedItem} />}
    </>
  );
}

/** While the user is picking a target, a click on the stage applies the fault instead of opening the inspector. */
function useAim(judge: (at: Element) => Judgement | null, onStruck: () => void): void {
  const latest = useRef({ judge, onStruck });
  useEffect(() => void (latest.current = { judge, onStruck }));
  useEffect(() => {
    const press = (event: MouseEvent): void => {
      if (!(event.target instanceof Element) || !event.target.closest('#stage')) return;
      const judgement = latest.current.judge(event.target);
      if (!judgement) return;
      event.stopPropagation();
      judgement.act();
      if (judgement.fits) latest.current.onStruck();
    };
    document.addEventListener('click', press, true);
    return () => document.removeEventListener('click', press, true);
  }, []);
}

interface TargetsProps {
  readonly breakage: FaultTool;
  readonly judge: (at: Element) => Judgement | null;
  readonly onBack: () => void;
  readonly onDone: () => void;
}

/** Lists a fault's possible targets. Arrow keys move through the list, and Escape goes back. */
function Targets({ breakage, judge, onBack, onDone }: TargetsProps) {
  const { t } = useTexts('rail');
  const list = useRef<HTMLUListElement>(null);
  const [blows] = useState(() => possibleFaults(breakage));
  const effect = (blow: FaultAction) => (breakage === 'repair' ? undefined : effectOf(blow));
  useAim(judge, onDone);
  useEffect(
    () =>
      (
        list.current?.querySelector<HTMLElement>('button') ??
        list.current?.parentElement?.querySelector<HTMLElement>('button')
      )?.focus(),
    [],
  );
  const press = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === 'Escape') onBack();
    if (step === undefined) return;
    const buttons = [...(list.current?.querySelectorAll<HTMLElement>('button') ?? [])];
    event.preventDefault();
    buttons.at((buttons.indexOf(document.activeElement as HTMLElement) + step) % buttons.length)?.focus();
  };
  return (
    <div className="rail__targets" onKeyDown={press}>
      <Button look="quiet" className="rail__back" onClick={onBack}>
        <Icon name="chevronLeft" size={14} />
        {describeTool(breakage).name}
      </Button>
      <p className="rail__hint">
        {blows.length > 0 ? t('chooseTarget') : t(`none.${breakage === 'repair' ? 'repair' : 'other'}`)}
      </p>
      <ul ref={list} className="rail__items" aria-label={t('targetsOf', { fault: describeTool(breakage).name })}>
        {blows.map((blow) => (
          <li key={commandText(blow)}>
            <button
              type="button"
              className="rail__item rail__item--target"
              aria-label={targetLabel(breakage, blow)}
              aria-description={effect(blow)}
              onClick={() => (runFault(blow), onDone())}
            >
              <span className="rail__words">
                <span className="mono">{targetLabel(breakage, blow)}</span>
                <small data-text={effect(blow)} />
              </span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
