import { translate, type Language } from '../../../app/i18n/index.ts';
import type { Placed } from '../../../app/feature-api/arrange.ts';
import { closePane } from '../../../app/shell/column/panes.ts';
import { action, type Choice } from '../../../app/shell/palette/choice.ts';
import { LECTURE } from '../../lesson/page/index.ts';
import { presenterActions, presentLesson } from './actions.ts';
import { navigate, store } from '../../../app/state/index.ts';

const ENTRIES = [
  { id: 'present', before: 'action text', words: ['presenter', 'full screen', 'present'] },
  { id: 'notes', before: 'action tour', words: ['notes', 'presenter', 'second window'] },
  { id: 'slides', before: 'action tour', words: ['slides', 'talk', 'bookmarks', 'teach', 'deck'] },
];

export function slidesChoices(language: Language): (Choice & Placed)[] {
  const t = translate('teachSlides', language);
  const actions = presenterActions(language);
  const openLecture = (): void => (closePane('rail'), void presentLesson(LECTURE));
  const lecture = action('lecture', t('lecture'), openLecture, ['teach', 'class', 'slides', 'deck']);
  const openOverview = (): void => navigate({ dialog: 'slideOverview' });
  const overview = action('slide-overview', translate('present', language)('overview'), openOverview, [
    'slide',
    'jump',
  ]);
  return [
    ...ENTRIES.flatMap(({ id, before, words }) => {
      const found = actions.find((one) => one.id === id);
      return found ? { ...action(id, found.label, found.run, words), shortcut: found.shortcut, before } : [];
    }),
    lecture,
    ...(store().deck.slides.length > 1 ? [overview] : []),
  ];
}
