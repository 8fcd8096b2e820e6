import { translate, type Language } from '../../../app/i18n/index.ts';
import { action, type Choice } from '../../../app/shell/palette/choice.ts';
import { openHomework } from './open.ts';

export const homeworkChoices = (language: Language): Choice[] =>
  (['handOut', 'grade'] as const).map((view) =>
    action(`homework-${view}`, translate('homeworkMenu', language)(view), () => openHomework({ view }), [
      'assignment',
      'teacher',
      ...(view === 'grade' ? ['hand-in', 'CSV'] : []),
    ]),
  );
