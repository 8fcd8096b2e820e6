import type { Node, NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { componentOf, wordsOf } from '../../kit/components/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { useActorState, useSelected } from './useActor.ts';

type OutsideNodeType = Node<{ readonly name: string; readonly height: number }>;

/** A system outside the cluster, such as the image registry. */
export const OutsideNode = memo(function OutsideNode({ data: { name, height } }: NodeProps<OutsideNodeType>) {
  const { t } = useTexts('stage');
  const component = componentOf(name)!;
  const { Now } = component;
  const { role, short = name } = wordsOf(component, useLanguage());
  const actor = `outside/${name}`;
  const state = useActorState(actor);
  const selected = useSelected(actor);
  const broken = state !== 'running' && component.unbreakable === false;
  const text = broken ? <b className="tone--bad">{t(state)}</b> : Now ? <Now actor={actor} role={role} /> : role;
  return (
    <div className={classNames('card outside', broken && 'outside--broken', selected && 'is-selected')} title={role}>
      <b className="mono">{short}</b>
      <span className={height < 34 ? 'visually-hidden' : undefined}>{text}</span>
    </div>
  );
});
