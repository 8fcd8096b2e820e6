// The stories in the command palette and in the list of saved sessions.
import type { SessionFile } from '../../../protocol/index.ts';
import { translate, type Language } from '../../../app/i18n/index.ts';
import type { SessionDescription } from '../../../app/feature-api/feature.ts';
import type { Choice } from '../../../app/shell/palette/choice.ts';
import { navigate } from '../../../app/state/index.ts';
import { readyStories, type ReadyStory } from './ready.ts';
import { startReadyStory } from './start-ready.ts';

const storyKeywords: Record<ReadyStory['id'], readonly string[]> = {
  birth: ['pod', 'kubelet', 'containerd'],
  loss: ['node failure', 'eviction', 'self-healing'],
  rollout: ['rollout', 'Deployment'],
  choice: ['scheduler'],
  request: ['Service', 'kube-proxy', 'LoadBalancer'],
  leader: ['leader election', 'Lease', 'high availability'],
  arrival: ['node', 'cloud'],
};

export function storyChoices(language: Language): Choice[] {
  const t = translate('stories', language);
  return readyStories.map((story) => ({
    id: `story ${story.id}`,
    group: 'story',
    label: t(`titles.${story.id}`),
    description: t(`ready.${story.id}`),
    words: storyKeywords[story.id],
    run: () => (navigate({ mode: 'stage' }), startReadyStory(story)),
  }));
}

export function describeStory({ seed }: SessionFile, language: Language): SessionDescription | undefined {
  const t = translate('stories', language);
  const story = readyStories.find(({ session }) => session.seed === seed);
  return (
    story && {
      title: t('session', { title: t(`titles.${story.id}`) }),
      preparedCommands: story.session.commands.length,
    }
  );
}
