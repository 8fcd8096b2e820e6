import type { Node, NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { splitObjectKey } from '../../state/index.ts';
import { explain } from '../interactions/actions.ts';

/** An object's name, with its namespace unless that is `default`. */
export function displayName(key: string): string {
  const { namespace, name } = splitObjectKey(key);
  return !namespace || namespace === 'default' ? name : `${name}.${namespace}`;
}

export type MoreText = 'service.more' | 'moreNodes' | 'fleet.more';

/** Counts and lists the objects that have no card. Choosing one selects it. */
export const MoreNode = memo(function MoreNode({
  data: { keys, text },
}: NodeProps<Node<{ readonly keys: readonly string[]; readonly text: MoreText }>>) {
  const label = useTexts('stage').t(text, { count: keys.length });
  return (
    <div className="more-list nopan" data-text={label}>
      <select aria-label={label} value="" onChange={(event) => explain({ kind: 'object', key: event.target.value })}>
        <option value="">{label}</option>
        {keys.map((key) => (
          <option key={key} value={key}>
            {displayName(key)}
          </option>
        ))}
      </select>
    </div>
  );
});
