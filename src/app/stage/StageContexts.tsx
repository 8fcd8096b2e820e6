import { useAppStore } from '../state/index.ts';
import { NumbersContext, useNumbers } from './steps/numbers.ts';
import { useMemo, useState, type ReactNode } from 'react';
import { actingIn, MarkedContext } from './steps/marked.ts';
import { useStageValue } from '../kit/steps/useShownAction.ts';
import { AttachmentsContext, useAttachments } from './attachments/useAttachments.ts';
import { deciderIn } from './decisions/useActivity.ts';
import { useVerdicts, VerdictsContext } from './decisions/useVerdicts.ts';
import type { Layout } from './layout/layout.ts';
import { createPodPorts, TrafficContext, useBackends } from './traffic/backends.ts';
import { useEntries } from '../kit/traffic/entries.ts';
import { PodNotesContext, usePodNotes } from './travel/pod-notes.ts';
import { ColorsContext, useAssignedColors } from '../kit/look/workload-colors.ts';
import type { DrawnApp } from './traffic/useTraffic.ts';
import { useAsStore } from './useAsStore.ts';
import { SharedGridContext, useSharedGrid } from './nodes/shared-grid.ts';

interface StageContextsProps {
  readonly layout: Layout;
  readonly app: DrawnApp;
  readonly children: ReactNode;
}

/** Computes once what several cards need, such as the workloads' colors, the pods' size and who is marked. */
export function StageContexts({ layout, app: { calls, disks }, children }: StageContextsProps) {
  const colors = useAssignedColors(useAppStore().world);
  const marked = useStageValue((store) => actingIn(store) ?? deciderIn(store));
  const [markedStore, numbers] = [useAsStore(marked), useAsStore(useNumbers(layout, marked))];
  const verdicts = useVerdicts(marked);
  const backends = useBackends(layout, calls, disks);
  const entries = useEntries();
  const attachments = useAttachments();
  const notes = usePodNotes();
  const [ports] = useState(createPodPorts);
  const shared = useSharedGrid(layout);
  const traffic = useMemo(
    () => ({ ...calls, backends, entries, ports, disks }),
    [calls, backends, entries, ports, disks],
  );
  return (
    <ColorsContext value={colors}>
      <VerdictsContext value={verdicts}>
        <TrafficContext value={traffic}>
          <AttachmentsContext value={attachments}>
            <SharedGridContext value={shared}>
              <PodNotesContext value={notes}>
                <MarkedContext value={markedStore}>
                  <NumbersContext value={numbers}>{children}</NumbersContext>
                </MarkedContext>
              </PodNotesContext>
            </SharedGridContext>
          </AttachmentsContext>
        </TrafficContext>
      </VerdictsContext>
    </ColorsContext>
  );
}
