import { classNames } from '../../ui/class-names.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import type { AttachmentLine } from './useAttachments.ts';
import './attachments.css';

/** A line under a workload, for an object or a setting that its pods use. */
export function AttachmentRow({ line, narrow }: { readonly line: AttachmentLine; readonly narrow: boolean }) {
  const { key, target, kind, name, status, short, cause } = line;
  const selected = useSelected(key);
  const highlighted = useIsHighlighted(key);
  // A Service's name and tab stop belong to its card.
  const hasCard = key.startsWith('services/');
  return (
    <div
      className={classNames(
        'workload__line workload__line--child attachment',
        cause && `attachment--${cause}`,
        selected && 'is-selected',
        highlighted && 'is-highlighted',
      )}
      {...(!hasCard && { role: 'group', 'aria-label': `${kind} ${name}`, 'aria-description': status })}
      title={`${kind} ${name}${status ? `: ${status}` : ''}`}
      tabIndex={key === target && !hasCard ? 0 : undefined}
      {...useHover(target)}
      {...targetAttribute({ kind: 'object', key: target })}
    >
      <span className="workload__kind">{kind}</span>
      <b className="workload__name">{name}</b>
      <span className="attachment__status">{narrow ? short : status}</span>
    </div>
  );
}
