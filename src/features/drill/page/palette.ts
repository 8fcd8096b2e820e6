import { translate, type Language } from '../../../app/i18n/index.ts';
import type { Placed } from '../../../app/feature-api/arrange.ts';
import { action, type Choice } from '../../../app/shell/palette/choice.ts';
import { openDrill } from './open.ts';

export const drillChoices = (language: Language): (Choice & Placed)[] => [
  {
    ...action('drill', translate('drillMenu', language)('run'), openDrill, ['drill', 'outage', 'resilience']),
    before: 'action files',
  },
];
