import type { Node, NodeProps } from '@xyflow/react';
import { memo, type SyntheticEvent } from 'react';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { explain } from '../../kit/gestures/actions.ts';

/** An object's name, with its namespace unless that is `default`. */
export function displayName(key: string): string {
  const { namespace, name } = splitObjectKey(key);
  return !namespace || namespace === 'default' ? name : `${name}.${namespace}`;
}

export type MoreText = 'disk.more' | 'moreNodes' | 'fleet.more';

const keepFromCard = (event: SyntheticEvent): void => event.stopPropagation();

interface MoreListProps {
  readonly keys: readonly string[];
  readonly label: string;
  /** Draws it as a link, and not as a card. */
  readonly isInline?: boolean;
}

/** Counts and lists the objects that there is no room for. Choosing one selects it. */
export function MoreList({ keys, label, isInline = false }: MoreListProps) {
  return (
    <div className={classNames('more-list nopan', isInline && 'more-list--inline')} data-text={label}>
      <select
        aria-label={label}
        value=""
        // The card around it would be selected or dragged.
        onPointerDown={keepFromCard}
        onClick={keepFromCard}
        onChange={(event) => explain({ kind: 'object', key: event.target.value })}
      >
        <option value="">{label}</option>
        {keys.map((key) => (
          <option key={key} value={key}>
            {displayName(key)}
          </option>
        ))}
      </select>
    </div>
  );
}

export const MoreNode = memo(function MoreNode({
  data: { keys, text },
}: NodeProps<Node<{ readonly keys: readonly string[]; readonly text: MoreText }>>) {
  return <MoreList keys={keys} label={useTexts('stage').t(text, { count: keys.length })} />;
});
