import { GripHorizontal } from 'lucide-react';
import { useTexts } from '../../i18n/index.ts';
import { useConcealed, useLocked } from '../../state/index.ts';
import { useInteractions } from '../interactions/interactions-context.ts';

/** Shows on hover and focus that a card can be dragged out, if it can. */
export function Grip({ hint }: { readonly hint: 'grip' | 'pull' }) {
  const { t } = useTexts('stage');
  if ([useInteractions().readOnly, useLocked(), useConcealed()].includes(true)) return null;
  return (
    <span className="grip" title={t(hint)} aria-hidden="true">
      <GripHorizontal size={12} />
    </span>
  );
}
