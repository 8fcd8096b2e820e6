import { useStore } from 'zustand';
import type { MarkRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { store, type Target } from '../../../app/state/index.ts';
import { Button, whenNear } from '../../../app/ui/index.ts';

/**
 * Picks the story for an object: pod creation, a request to a Service, node failure, a node joining from a cloud, or a
 * rollout. Returns '' if there is none.
 */
function storyOf(key: string, marks: readonly MarkRecord[]): string {
  if (key.startsWith('pods/')) return 'birth';
  if (key.startsWith('services/')) return 'request';
  if (marks.some(({ method }) => method === 'nodelifecycle.unknown')) return 'loss';
  if (marks.some(({ method }) => method === 'cloud-controller-manager.node-initialized')) return 'arrival';
  return marks.some(
    ({ method, params }) => method === 'deployment.created-replicaset' && Number(params['revision']) > 1,
  )
    ? 'rollout'
    : '';
}

/** A button that plays the object's story step by step on the stage. */
export function TellStory({ target: { key } }: { readonly target: Target }) {
  const { t } = useTexts('stories');
  const id = useStore(store().marks.cell(key), (marks) => storyOf(key, marks));
  if (id === '') return null;
  const story = { id, about: key };
  return (
    <Button
      className="inspector__tell"
      onClick={() => store().storyPlayer.begin(story)}
      {...whenNear(() => store().storyPlayer.prefetch(story))}
    >
      {t('tell')}
    </Button>
  );
}
