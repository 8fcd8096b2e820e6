import { clusterOf, tidySlide } from '../logic/read.ts';
import type { Store } from '../../../app/state/index.ts';
import { textOf } from '../../story/page/build.ts';
import { loadStory } from '../../story/page/load.ts';
import type { ReadyStory } from '../../story/page/ready.ts';
import type { MadeSlides, MakeOptions } from './of-lesson.ts';
import { Recorder } from './recorder.ts';

/** Runs the cluster of a story out of sight, and makes a slide of each step. */
export async function slidesOfStory(
  page: Store,
  { id, subject, session }: ReadyStory,
  { language, signal }: MakeOptions,
): Promise<MadeSlides> {
  const recorder = new Recorder(page, signal);
  try {
    const cluster = clusterOf(session);
    await recorder.open(cluster);
    const keys = recorder.store.world.byResource.keys(subject.slice(0, subject.indexOf('/')));
    const about = keys.find((key) => key.startsWith(subject))!;
    const story = await recorder.unlessStopped(loadStory(recorder.store, { id, about }, signal));
    const slides = story.steps.map((step, index) => {
      const { title, text } = textOf(language, story, step);
      const atUs = Math.round(Math.min(step.untilUs, cluster.playheadUs - 1));
      return tidySlide({ atUs, name: title, notes: text, story: { id, about, step: index }, cluster });
    });
    return { slides };
  } finally {
    recorder.close();
  }
}
