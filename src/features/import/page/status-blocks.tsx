import type { Block } from '../../../app/guide/document/model.ts';
import { isImported } from '../../../app/guide/status/imported.ts';
import { store } from '../../../app/state/index.ts';
import { lazy } from '../../../app/ui/lazy.tsx';
import { importTexts } from '../text/index.ts';

const GuideWarnings = lazy(() => import('./GuideWarnings.tsx').then((module) => module.GuideWarnings), {
  needs: [importTexts],
});

/** Only an import that runs as an app has DNS on its control plane. */
export const warningBlocks = (): Block[] =>
  isImported() && store().session.file.topology.dns === 'control-plane'
    ? [{ kind: 'figure', content: <GuideWarnings /> }]
    : [];
