import { catalog } from '../../../features/lesson/page/course/catalog.ts';
import { LECTURE } from '../../../features/lesson/page/course/load.ts';
import { termsIn } from '../../guide/glossary/terms.ts';
import { readyStories, type ReadyStory } from '../../../features/story/page/ready.ts';
import { startReadyStory } from '../../../features/story/page/start-ready.ts';
import { translate, type Language } from '../../i18n/index.ts';
import { setPage } from '../../state/index.ts';
import { presetIds, type PresetId } from '../cluster-editor/presets.ts';
import { startPreset } from '../cluster-editor/start-preset.ts';
import { openHomework } from '../../../features/homework/page/open.ts';
import { openLessonEditor, pickLesson } from '../../../features/lesson/page/editor/pick.ts';
import type { Choice } from './choice.ts';
import { showLesson } from '../../../features/lesson/page/activity.ts';

const storyKeywords: Record<ReadyStory['id'], readonly string[]> = {
  birth: ['pod', 'kubelet', 'containerd'],
  loss: ['node failure', 'eviction', 'self-healing'],
  rollout: ['rollout', 'Deployment'],
  choice: ['scheduler'],
  request: ['Service', 'kube-proxy', 'LoadBalancer'],
  leader: ['leader election', 'Lease', 'high availability'],
  arrival: ['node', 'cloud'],
};

const presetKeywords: Partial<Record<PresetId | 'shop', readonly string[]>> = {
  bare: ['kubeadm'],
  one: ['minikube'],
  three: ['node'],
  zones: ['zone'],
  ha: ['high availability', 'control plane', 'quorum'],
  cloud: ['cloud', 'LoadBalancer', 'Cluster Autoscaler'],
  gpu: ['taint', 'NVIDIA'],
};

/** Lessons, challenges, stories, glossary terms and cluster presets. */
export function learningChoices(language: Language, showTerm: (word: string) => void): Choice[] {
  const tStories = translate('stories', language);
  const tTopology = translate('topology', language);
  return [
    ...catalog.map((lesson): Choice => ({
      id: `lesson ${lesson.id}`,
      group: lesson.chapter === 'challenges' ? 'challenge' : 'lesson',
      label: lesson.title[language],
      description: lesson.summary[language],
      words: lesson.keywords,
      run: () => showLesson(lesson.id),
    })),
    ...readyStories.map((story): Choice => ({
      id: `story ${story.id}`,
      group: 'story',
      label: tStories(`titles.${story.id}`),
      description: tStories(`ready.${story.id}`),
      words: storyKeywords[story.id],
      run: () => (setPage({ mode: 'stage' }), startReadyStory(story)),
    })),
    ...termsIn(language).map(({ english, word, text }): Choice => ({
      id: `term ${english}`,
      group: 'term',
      label: word,
      description: text,
      words: [english],
      run: () => showTerm(word),
    })),
    ...(['shop', ...presetIds] as const).map((id): Choice => ({
      id: `preset ${id}`,
      group: 'preset',
      label: tTopology(`presets.${id}`),
      words: ['preset', ...(presetKeywords[id] ?? [])],
      run: () => startPreset(id),
    })),
  ];
}

/** The action that opens the built-in lecture. */
export function lectureChoice(language: Language): Choice {
  const t = translate('lecture', language);
  return {
    id: 'action lecture',
    group: 'action',
    label: t('open'),
    description: t('about'),
    words: ['teach', 'class', 'slides', 'deck'],
    run: () =>
      void import('../../../features/slides/page/present-lesson.ts').then(({ presentLesson }) =>
        presentLesson(LECTURE),
      ),
  };
}

/** The actions for the user's own lessons. */
export function ownLessonChoices(language: Language): Choice[] {
  const t = translate('lesson', language);
  return [
    {
      id: 'action open-lesson',
      group: 'action',
      label: t('course.open'),
      words: ['markdown', 'file', 'import'],
      run: () => pickLesson(),
    },
    {
      id: 'action write-lesson',
      group: 'action',
      label: t('course.write'),
      words: ['markdown', 'editor', 'author', 'exercise'],
      run: openLessonEditor,
    },
    ...(['handOut', 'grade'] as const).map((view): Choice => ({
      id: `action homework-${view}`,
      group: 'action',
      label: t(`course.${view}`),
      words: ['assignment', 'teacher', ...(view === 'grade' ? ['hand-in', 'CSV'] : [])],
      run: () => openHomework({ view }),
    })),
  ];
}

/** Lets each choice be found by its label in the other language too. */
export function withTranslations(choices: readonly Choice[], translated: readonly Choice[]): Choice[] {
  const labels = new Map(translated.map(({ id, label }) => [id, label]));
  return choices.map((choice) => ({ ...choice, words: [...(choice.words ?? []), labels.get(choice.id) ?? ''] }));
}
