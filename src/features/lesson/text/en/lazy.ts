export { lesson } from './lesson.ts';
export { lessonPicker } from './picker.ts';
