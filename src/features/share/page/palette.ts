import { translate, type Language } from '../../../app/i18n/index.ts';
import type { Placed } from '../../../app/feature-api/arrange.ts';
import { action, type Choice } from '../../../app/shell/palette/choice.ts';
import { openShareDialog } from './open.ts';

export const shareChoices = (language: Language): (Choice & Placed)[] => [
  {
    ...action('share', translate('shareMenu', language)('palette'), openShareDialog, [
      'share',
      'link',
      'export',
      'png',
      'svg',
      'diagram',
    ]),
    before: 'action language',
  },
];
