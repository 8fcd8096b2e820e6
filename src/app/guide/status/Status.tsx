import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useLanguage } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { markTried } from '../../state/tried.ts';
import { useHurry, useListedAction } from './account/on-stage.ts';
import { chooseStatus, type Picked } from './choose.ts';
import { composeStatus } from './compose.ts';
import type { StatusFacts } from './facts.ts';
import { triedIn } from './next/try-next.ts';
import { toldAction } from './situation.ts';
import { StatusView } from './StatusView.tsx';
import { useDiagnosis } from './useDiagnosis.ts';
import { useFacts } from './useFacts.ts';
import { useLoadingParts } from './useLoadingParts.tsx';

export interface StatusProps {
  readonly exploring: boolean;
  readonly presenting: boolean;
}

/** What is happening in the cluster and what to do next, when no other source is open. */
export function Status({ exploring, presenting }: StatusProps) {
  const language = useLanguage();
  const facts = useFacts(exploring);
  const [picked, pick] = usePicked(facts);
  const status = chooseStatus(facts, language, useDiagnosis(facts, language), picked);
  useStore(store().view, ({ name }) => name);
  useStore(store().settings, ({ tried }) => tried);
  useEffect(() => markTried(store(), triedIn(facts)), [facts]);
  const hasPanels = !presenting && !store().options.embedded;
  const hurry = useHurry(facts, status.action, language);
  const situation = { ...status, facts, language, picked, pick, hasPanels, hurry };
  const document = { ...composeStatus(situation), ...useLoadingParts(status.topic === 'loading') };
  // The numbers on the stage need their list.
  const isListed = (document.body && 'steps' in document.body) || picked.showsDetails || picked.action !== undefined;
  useListedAction(isListed ? toldAction(situation)?.id : undefined);
  return <StatusView document={document} />;
}

/** What the user has selected under ⋯. A new action ends that. */
function usePicked({ actions }: StatusFacts): readonly [Picked, (picked: Picked) => void] {
  const latest = `${actions.at(-1)?.id} ${actions.at(-1)?.atUs}`;
  const [choice, setChoice] = useState({ latest, picked: {} });
  if (choice.latest !== latest) setChoice({ latest, picked: {} });
  return [choice.latest === latest ? choice.picked : {}, (picked) => setChoice({ latest, picked })];
}
