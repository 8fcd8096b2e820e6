import { translate, type Language } from '../../../i18n/index.ts';
import type { Action } from '../../document/model.ts';
import { courses } from '../challenge.ts';

/** The button that opens a lesson. There is none until its course has loaded. */
export const lessonActions = (id: string, language: Language): Action[] =>
  courses()
    .flatMap(({ find }) => find(id, language) ?? [])
    .map(({ title, open }) => ({ label: translate('diagnosis', language)('lesson', { title }), run: open }));
