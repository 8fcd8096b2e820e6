// Runs in a build of the page, where it replaces the lesson player with a view of any step, without playing up to it.
import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createStore, useStore } from 'zustand';
import { FittedDocument } from '../../../../app/guide/document/FittedDocument.tsx';
import type { GuideDocument } from '../../../../app/guide/document/model.ts';
import type { Language } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { lessonFeature } from '../../feature.ts';
import { hasVerdictFirst } from '../../logic/verdict.ts';
import { enterLesson } from '../../page/open/activity.ts';
import { catalog } from '../../page/course/catalog.ts';
import { loadLesson, type LoadedLesson } from '../../page/course/load.ts';
import { lessonDocument } from '../../page/guide/Lesson.tsx';
import { Player } from '../../page/player/player.ts';
import { checklists } from '../../page/task-tests/load.ts';

const shown = createStore<GuideDocument | undefined>()(() => undefined);

function ShownStep() {
  const document = useStore(shown);
  return document && createElement(FittedDocument, { document });
}

Object.assign(lessonFeature.guide!, { View: ShownStep });

const ignore = (): void => {};

/** A value that is about as long as the real one. */
const sampleOf = (query: object): string =>
  'get' in query && !('jsonpath' in query || 'cel' in query) ? 'shop-7f9f4b45c8-2nvdv' : '10.244.1.9';

/** The step as a learner finds it whose predictions were all wrong, which adds the most text, or its verdict. */
function documentOf(lesson: LoadedLesson, at: number, isShown: boolean, language: Language): GuideDocument {
  const steps = lesson.steps.slice(0, at + 1);
  const queries = steps.flatMap(({ values = {} }) => Object.entries(values));
  const values = Object.fromEntries(queries.map(([name, query]) => [name, sampleOf(query)]));
  const answers = steps
    .slice(0, at)
    .map(({ id, choices = [] }) => [id, choices.findIndex(({ correct }) => !correct)] as const);
  const player = new Player(store(), lesson);
  Object.assign(player['playthrough'], { visits: steps.map(() => ({ us: 0, values })) });
  player.state.setState({ at, answers: Object.fromEntries(answers), verdict: { at, isShown } });
  return lessonDocument(player, { id: lesson.key, hidden: false, onLesson: ignore, onLearn: ignore }, language);
}

/** How many pixels of the elements are below the visible part of the guide. */
function hiddenPixels(selector: string): number {
  const body = document.querySelector('.guide__body')!;
  const bottoms = [...body.querySelectorAll(selector)].map((element) => element.getBoundingClientRect().bottom);
  return Math.round(Math.max(0, ...bottoms.map((bottom) => bottom - body.getBoundingClientRect().bottom)));
}

/** Shows every built-in step. Returns their number, and those in which part of `selector` is out of view. */
async function measure(selector: string, language: Language) {
  const result = { steps: 0, overflowing: [] as string[] };
  const lessons = await Promise.all(catalog.map(({ id }) => loadLesson(id)));
  await checklists.load();
  enterLesson('first-visit');
  // The stage has no part in the guide's size, and would be laid out again for every step.
  document.querySelector('main')!.style.display = 'none';
  for (const lesson of lessons)
    for (const at of lesson!.steps.keys()) {
      const pixelsOf = (isVerdict: boolean): number => {
        flushSync(() => shown.setState(documentOf(lesson!, at, isVerdict, language), true));
        return hiddenPixels(selector);
      };
      const pixels = Math.max(hasVerdictFirst(lesson!, at) ? pixelsOf(true) : 0, pixelsOf(false));
      result.steps++;
      if (pixels > 0) result.overflowing.push(`${lesson!.id}, step ${at + 1}: ${pixels} px`);
    }
  return result;
}

const unplayedSteps = { measure };
export type UnplayedSteps = typeof unplayedSteps;
Object.assign(globalThis, { unplayedSteps });
