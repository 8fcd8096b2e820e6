import { translate, type Language } from '../../../app/i18n/index.ts';
import type { MenuAction } from '../../../app/feature-api/feature.ts';
import { openRail } from '../../../app/shell/column/panes.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { lazyAction } from '../../../app/ui/lazy.tsx';
import { openNotes } from './notes.ts';

export const present = (): void => navigate({ presenting: true });

export const presentLesson = lazyAction(() => import('./present-lesson.ts').then((module) => module.presentLesson));

/** Presenting, making slides and the presenter window. A student in a class's shared cluster gets none of them. */
export function presenterActions(language?: Language): MenuAction[] {
  if (store().playback.getState().isLocked) return [];
  const t = translate('slidesMenu', language);
  return [
    { id: 'present', label: t('present'), shortcut: 'F', run: present },
    { id: 'slides', label: t('make'), run: () => openRail('slides') },
    { id: 'notes', label: t('notes'), run: openNotes },
  ];
}
