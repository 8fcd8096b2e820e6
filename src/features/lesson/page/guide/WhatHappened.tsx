import { useMemo } from 'react';
import { Steps } from '../../../../app/guide/status/steps/Steps.tsx';
import { useLanguage } from '../../../../app/i18n/index.ts';
import { doneSteps } from '../../../../app/kit/steps/steps.ts';
import { currentAction, useStageValue } from '../../../../app/kit/steps/useShownAction.ts';

/** The key to the numbers that `show: [steps]` puts on the stage. */
export function WhatHappened() {
  const language = useLanguage();
  const action = useStageValue(currentAction);
  const steps = useMemo(() => (action ? doneSteps(action, { language }) : []), [action, language]);
  return steps.length > 0 && <Steps action={action!.id} steps={steps} isGrowing={false} />;
}
