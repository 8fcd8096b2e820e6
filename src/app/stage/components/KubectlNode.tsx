import { Terminal } from 'lucide-react';
import { useLanguage } from '../../i18n/index.ts';
import { wordsOf } from '../../kit/components/index.ts';
import { kubectl } from '../../kit/components/kubectl.tsx';
import { useIsMarked } from '../steps/marked.ts';
import { StepNumbers, useNumbersIn } from '../steps/StepNumbers.tsx';
import { classNames } from '../../ui/class-names.ts';
import { useSelected } from './useActor.ts';

export const KUBECTL = 'users/kubectl';

/** kubectl, beside the API server. The number of its step takes its icon's place. */
export function KubectlNode() {
  const { role } = wordsOf(kubectl, useLanguage());
  const [isMarked, isSelected] = [useIsMarked(KUBECTL), useSelected(KUBECTL)];
  return (
    <div className={classNames('card kubectl', isMarked && 'is-marked', isSelected && 'is-selected')} title={role}>
      {useNumbersIn(KUBECTL).length > 0 ? <StepNumbers header={KUBECTL} /> : <Terminal size={14} aria-hidden="true" />}
      <b>kubectl</b>
    </div>
  );
}
