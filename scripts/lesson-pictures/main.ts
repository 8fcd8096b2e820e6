// node scripts/run-ts.mjs scripts/lesson-pictures/main.ts LESSONS OUT [ID…]: draws each lesson's picture, in each of
// its languages, as OUT/ID.LANGUAGE.png.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { changeLanguage, loadTexts } from '../../src/app/i18n/texts.ts';
import { colorsOf } from '../../src/app/kit/look/workload-colors.ts';
import { readCourse, type CourseLesson } from '../lesson-pages/course.ts';
import { pictureName } from '../lesson-pages/pictures.ts';
import { drawScene, viewTexts } from './draw-scene.ts';
import { createRasterizer, type Rasterizer } from './rasterizer.ts';
import { sceneOf } from './scene.ts';
import { svgOf } from './svg.tsx';

/** Smaller than a laptop's stage, so that the text is still readable in a preview. */
const ROOM = { width: 880, height: 448 };
/** The Cluster view has little detail in a still picture, so it is magnified more. */
const CLUSTER_ROOM = { width: 760, height: 388 };

async function drawLesson(entry: CourseLesson, rasterizer: Rasterizer, folder: string): Promise<void> {
  const [{ lesson, texts }, scene] = [entry, sceneOf(entry)];
  for (const { language } of texts) {
    await changeLanguage(language);
    const drawing = drawScene(scene, {
      ...(scene.view === 'cluster' ? CLUSTER_ROOM : ROOM),
      measure: rasterizer.measure,
    });
    const svg = svgOf(drawing, colorsOf(scene.snapshot.world));
    writeFileSync(join(folder, pictureName(lesson.id, language)), rasterizer.png(svg));
  }
}

const [lessons, folder, ...ids] = process.argv.slice(2) as [string, string, ...string[]];
const rasterizer = await createRasterizer();
await Promise.all([loadTexts(), ...viewTexts.map((texts) => texts.load())]);
mkdirSync(folder, { recursive: true });
for (const entry of readCourse(lessons).filter(({ lesson }) => ids.length === 0 || ids.includes(lesson.id)))
  await drawLesson(entry, rasterizer, folder).catch((error: unknown) => {
    // A lesson that can't be played keeps the site's general preview.
    console.warn(`No picture for the lesson "${entry.lesson.id}": ${String(error)}`);
  });
