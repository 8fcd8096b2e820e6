import { GripHorizontal } from 'lucide-react';
import { useTexts } from '../../i18n/index.ts';
import { useConcealed, useLocked } from '../../state/index.ts';
import { useInteractions } from '../interactions/interactions-context.ts';

/** Shows that a component can be dragged out, if it can. */
export function Grip() {
  const { t } = useTexts('stage');
  if ([useInteractions().readOnly, useLocked(), useConcealed()].includes(true)) return null;
  return (
    <span className="grip" title={t('grip')} aria-hidden="true">
      <GripHorizontal size={14} />
    </span>
  );
}
