import { Draft } from '../../../../app/state/storage/draft.ts';
import { withoutUnusedImages } from './add-images.ts';
import { store, type Notice } from '../../../../app/state/index.ts';

/** The two files of a lesson. An empty translation means that there is none. */
export interface LessonFiles {
  readonly source: string;
  readonly translation: string;
}
export type FileName = keyof LessonFiles;

const tell = (notice: Omit<Notice, 'id'>): void => store().tell(notice);

/** The texts of the lesson editor. They outlive the dialog. */
export const drafts: Readonly<Record<FileName, Draft>> = {
  source: new Draft('kubeglass.lesson-source', '', tell, 'lesson.md'),
  translation: new Draft('kubeglass.lesson-translation', '', tell, 'lesson.ko.md'),
};

/** The drafts as files. A draft keeps the images that were deleted from its text, for Undo, but a file doesn't. */
export const draftFiles = (): LessonFiles => ({
  source: withoutUnusedImages(drafts.source.text, drafts.translation.text),
  translation: withoutUnusedImages(drafts.translation.text, ''),
});

/** CodeMirror uses only line feeds, and would show a byte order mark. */
const normalized = (text: string): string => text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');

/** Puts another lesson in the editor. What the user wrote moves to Drafts. */
export function replaceDrafts({ source, translation }: LessonFiles, kind: 'example' | 'file'): void {
  drafts.translation.replace(normalized(translation), kind);
  drafts.source.replace(normalized(source), kind);
}
