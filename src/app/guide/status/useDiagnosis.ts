import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { Language } from '../../i18n/index.ts';
import { contributedCode } from '../../feature-api/index.ts';
import { store } from '../../state/index.ts';
import { lazyModule } from '../../ui/lazy.tsx';
import type { Diagnosis, Diagnoser } from './diagnosis/diagnoser.ts';
import { diagnosisTexts } from './diagnosis/text/index.ts';
import type { StatusFacts } from './facts.ts';
import { loadStatusTexts } from './load/text/index.ts';
import { needsDiagnosis } from './needs-diagnosis.ts';

export const diagnosisCode = lazyModule(() => import('./diagnosis/diagnoser.ts'), {
  needs: [diagnosisTexts, loadStatusTexts, contributedCode('course')],
});

/** What is wrong at the time of the facts. Undefined if nothing is, and until the diagnosis has loaded. */
export function useDiagnosis(facts: StatusFacts, language: Language, isOn = true): Diagnosis | undefined {
  const [diagnosis, setDiagnosis] = useState<Diagnosis>();
  const [diagnoser, setDiagnoser] = useState<Diagnoser>();
  const isWanted = useMemo(() => isOn && needsDiagnosis(store(), facts), [isOn, facts]);
  useEffect(() => {
    if (!isWanted || diagnoser) return;
    diagnosisCode.load().then(
      ({ Diagnoser }) => setDiagnoser(new Diagnoser(setDiagnosis)),
      // Without it, the status still says that requests fail or that pods aren't Ready.
      () => undefined,
    );
  }, [isWanted, diagnoser]);
  // What is offered depends on the view that is open.
  const view = useStore(store().view);
  useEffect(
    () => diagnoser?.update(isWanted ? facts : undefined, language),
    [diagnoser, isWanted, facts, language, view],
  );
  useEffect(() => () => diagnoser?.update(undefined, 'en'), [diagnoser]);
  return isWanted ? diagnosis : undefined;
}
