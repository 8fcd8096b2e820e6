import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { Inspector } from '../../../../app/panels/registry.ts';
import { store } from '../../../../app/state/index.ts';
import { ErrorBoundary } from '../../../../app/ui/index.ts';
import { Stage } from '../../../../app/view-frame/Stage.tsx';

const deselect = (): void => store().selection.getState().select(null);

/** The open task's cluster, as a challenge shows it, and the inspector for what is selected there. */
export function TaskStage({ isOpen }: { readonly isOpen: boolean }) {
  const { t } = useTexts('shell');
  const hasSelection = useStore(store().selection, ({ selected }) => selected !== null);
  useEffect(() => (deselect(), deselect), [isOpen]);
  return (
    <div className="graded__stage">
      <div>
        <ErrorBoundary part="stage">{isOpen && <Stage />}</ErrorBoundary>
      </div>
      {isOpen && hasSelection && (
        <aside className="column__pane" aria-label={t('inspector')}>
          <ErrorBoundary part="panel">
            <Inspector onClose={deselect} />
          </ErrorBoundary>
        </aside>
      )}
    </div>
  );
}
