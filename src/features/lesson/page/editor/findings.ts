import { translate, type Language } from '../../../../app/i18n/index.ts';
import type { LessonProblem } from '../../logic/format/problems.ts';
import { readLesson } from '../../logic/read.ts';
import type { Finding, Wording } from '../../logic/review/finding.ts';
import { reviewFile } from '../../logic/review/review.ts';
import { readTranslation } from '../../logic/translate.ts';
import type { FileName, LessonFiles } from './drafts.ts';
import type { Reading } from './reading.ts';

export interface FileFinding extends Finding {
  readonly file: FileName;
}

export const messageIn = (language: Language, { message, korean = message }: Wording): string =>
  language === 'ko' ? korean : message;

export const isError = ({ isWarning }: Finding): boolean => !isWarning;

export const inFile = (file: FileName, findings: readonly Finding[]): FileFinding[] =>
  findings.map((finding) => ({ ...finding, file }));

/** The findings about both files that don't need a play. The editor's text must have loaded in `language`. */
export function reviewFiles(
  { source, translation }: LessonFiles,
  { lesson }: Reading,
  language: Language,
): FileFinding[] {
  const describe = ({ field, reason, detail = '' }: LessonProblem): Wording => {
    const message =
      typeof reason === 'string'
        ? translate('lessonEditor', language)(`problem.${reason}`, {
            detail: reason === 'unknownValue' ? `{{${detail}}}` : detail,
          })
        : translate('notices', language)(`problem.${reason.code}`, { limit: reason.limit ?? '' });
    return { message: field === '' ? message : `${field}: ${message}` };
  };
  const translated =
    lesson && translation.trim() !== ''
      ? reviewFile(translation, { read: (text) => readTranslation(text, lesson), describe, images: lesson.text.images })
      : [];
  return [
    ...inFile('source', reviewFile(source, { read: readLesson, describe })),
    ...inFile('translation', translated),
  ];
}
