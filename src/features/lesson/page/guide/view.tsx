import { DocumentView } from '../../../../app/guide/document/DocumentView.tsx';
import { useTexts } from '../../../../app/i18n/index.ts';
import type { GuideSourceProps } from '../../../../app/feature-api/feature.ts';
import { lazy } from '../../../../app/ui/lazy.tsx';

function Fallback({ hidden }: GuideSourceProps) {
  const label = useTexts('shell').t('loading.starting');
  const step = { id: 'loading', title: label, blocks: [] };
  return !hidden && <DocumentView document={{ source: 'lesson', label, eyebrow: '', loading: true, step }} />;
}

export const OpenLesson = lazy(() => import('./Lesson.tsx').then((module) => module.OpenLesson), { Fallback });
