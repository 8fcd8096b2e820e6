import { GripHorizontal } from 'lucide-react';
import { useConcealed, useLocked } from '../../state/index.ts';
import { useInteractions } from '../interactions/interactions-context.ts';

/** Shows on hover and focus that a card can be dragged out, if it can. */
export function Grip({ title }: { readonly title: string }) {
  if ([useInteractions().readOnly, useLocked(), useConcealed()].includes(true)) return null;
  return (
    <span className="grip" title={title} aria-hidden="true">
      <GripHorizontal size={12} />
    </span>
  );
}
