import type { PodMark } from '../../kit/attachments/index.ts';
import { Icon } from '../../ui/index.ts';
import { classNames } from '../../ui/class-names.ts';
import './attachments.css';

/** A note on a pod's card, such as a probe that fails. A small card has room for the icon only. */
export function PodMarkBadge({ mark, small }: { readonly mark: PodMark; readonly small: boolean }) {
  const { icon, text, short, tone } = mark;
  const shown = small && icon ? short : text;
  return (
    <span
      className={classNames(
        'pod-mark',
        tone && `attachment--${tone}`,
        icon ? small && 'pod-mark--small' : 'pod-mark--text',
      )}
      title={text}
    >
      {icon && <Icon name={icon} size={12} />}
      {shown && <span className="pod__word" data-text={shown} />}
    </span>
  );
}
