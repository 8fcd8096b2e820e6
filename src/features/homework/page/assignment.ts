import { translate } from '../../../app/i18n/index.ts';
import type { Assignment } from '../../lesson/page/index.ts';
import { findHomework } from './kept-homework.ts';
import { catchUp } from './work.ts';

/** The homework with this key, as the lesson player needs it. */
export function findAssignment(key: string): Assignment | undefined {
  const homework = findHomework(key);
  if (!homework) return undefined;
  return {
    source: homework.source,
    translation: homework.translation,
    student: homework.work.name,
    progress: () => findHomework(key)?.work,
    catchUp,
    ending: (language) => {
      const t = translate('homework', language);
      if (findHomework(key)?.set) return { text: t('set.atEnd'), label: t('set.next') };
      return { text: t('handIn.atEnd'), label: t('handIn.title') };
    },
  };
}
