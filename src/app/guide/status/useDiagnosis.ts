import { useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Language } from '../../i18n/index.ts';
import { contributedCode } from '../../feature-api/index.ts';
import { store } from '../../state/index.ts';
import { lazyModule } from '../../ui/lazy.tsx';
import type { Diagnosis } from './diagnosis/diagnoser.ts';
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
  const [code, setCode] = useState(diagnosisCode.current());
  const queue = useRef<{ running?: Promise<void>; latest?: unknown }>({});
  const isWanted = useMemo(() => isOn && needsDiagnosis(store(), facts), [isOn, facts]);
  useEffect(() => {
    // Without it, the status still says that requests fail or that pods aren't Ready.
    if (isWanted) diagnosisCode.load().then(setCode, () => undefined);
  }, [isWanted]);
  // What is offered depends on the view that is open.
  const view = useStore(store().view);
  useEffect(() => {
    if (!isWanted || !code) return setDiagnosis(undefined);
    const { current } = queue;
    // A diagnosis may wait for the host, so one runs at a time, and those that are overtaken meanwhile are skipped.
    const run = async (): Promise<void> => {
      const found = current.latest === run && (await code.diagnosisOf(facts, language));
      if (found && current.latest) setDiagnosis(found);
    };
    current.latest = run;
    current.running = current.running?.then(run, run) ?? run();
    return () => void (current.latest = undefined);
  }, [code, isWanted, facts, language, view]);
  return isWanted ? diagnosis : undefined;
}
