import { translate, type Language } from '../../../app/i18n/index.ts';
import type { Placed } from '../../../app/feature-api/arrange.ts';
import { action, type Choice } from '../../../app/shell/palette/choice.ts';
import { openEditor } from './open.ts';

const WORDS = ['import', 'helm', 'kustomize', 'dump', 'own yaml'];

export const importChoices = (language: Language): (Choice & Placed)[] => [
  {
    ...action('import', translate('importMenu', language)('palette'), openEditor, WORDS),
    before: 'action files',
  },
];
