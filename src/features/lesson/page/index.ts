// What other features may use to load a lesson and show it on the page.
export { commandMoments, type Moment, Moments, useCurrentMoment } from './Moments.tsx';
export { activePlayer } from './active-player.ts';
export { startLessonOnArrival } from './arrival.ts';
export { viewOf } from './cluster-view.ts';
export { concealEarly } from './conceal-early.ts';
export type { Assignment } from './contributions.ts';
export { editManifest } from './controls.tsx';
export { catalog, type CatalogEntry, course, findEntry } from './course/catalog.ts';
export { LECTURE, type LoadedLesson, loadedLesson, loadLesson, sourcesOf, textIn } from './course/load.ts';
export { findOwnLesson, type OwnLesson } from './course/own-lessons.ts';
export { linkedStepIndex, stepLinkName } from './course/step-links.ts';
export { imageBlock } from './image-block.ts';
export { ownLessonLinks } from './link.ts';
export { performVisibly } from './perform.ts';
export type { Player } from './player.ts';
export { sceneOf } from './scene.ts';
export { FilledText } from './text.ts';
