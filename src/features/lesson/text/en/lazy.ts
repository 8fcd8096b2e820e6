export { lesson } from './lesson.ts';
export { lessonPicker } from './picker.ts';
export { hour } from './hour.ts';
