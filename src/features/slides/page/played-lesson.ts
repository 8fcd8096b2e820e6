import type { PlayedLesson } from '../../../app/feature-api/feature.ts';
import { navigate, SCRIPTED, store, TERMINAL } from '../../../app/state/index.ts';
import type { OutputRecord } from '../../../protocol/index.ts';
import type { Visit } from '../../lesson/logic/index.ts';
import { loadLesson } from '../../lesson/page/index.ts';
import { startAndWait } from './deck-clusters.ts';
import { slidesOfLesson } from './of-lesson.ts';
import { figureSession } from './present-lesson.ts';

/** The lines that were typed in the terminal, each with what it printed. */
function commandsIn(records: readonly OutputRecord[]) {
  const commands: { atUs: number; line: string; output: string }[] = [];
  for (const { terminal, kind, atUs, text } of records) {
    const last = commands.at(-1);
    if (terminal !== TERMINAL) continue;
    if (kind === 'typed') commands.push({ atUs, line: text.trim(), output: '' });
    else if (last && (kind === 'stdout' || kind === 'stderr')) last.output += text;
  }
  return commands;
}

/** Implements `kubeglass.playLesson`. Rejects if there is no such lesson, or if one of its steps can't be reached. */
export async function playLesson(id: string): Promise<PlayedLesson> {
  const page = store();
  const lesson = await loadLesson(id);
  if (!lesson || lesson.graded) throw new RangeError(`playLesson: there is no lesson "${id}"`);
  let [visits, commands] = [[] as readonly Visit[], commandsIn([])];
  page.clock({ type: 'pause' });
  const { slides, stuckAt } = await slidesOfLesson(page, lesson, {
    language: page.settings.getState().language,
    signal: new AbortController().signal,
    onVisits: (played, records) => void ([visits, commands] = [played, commandsIn(records)]),
  });
  if (stuckAt !== undefined) throw new Error(`playLesson: step ${stuckAt + 1} of "${id}" can't be reached`);
  const steps = visits.map(({ us, values }, index) => ({
    id: lesson.steps[index]!.id,
    values,
    commands: commands.filter(({ atUs }) => atUs >= us && atUs < (visits[index + 1]?.us ?? Infinity)),
  }));
  async function show(step: string, language = page.settings.getState().language): Promise<void> {
    const index = steps.findIndex((one) => one.id === step);
    const made = slides[index];
    if (!lesson || !made) throw new RangeError(`show: the lesson "${id}" has no step "${step}"`);
    page.settings.getState().change({ language });
    page.activity.endLesson();
    navigate({ mode: 'stage' }, SCRIPTED);
    await page.deck.load();
    await startAndWait(page, figureSession(lesson, index, `#lesson=${id}`, made, visits));
    await page.deck.show(0);
  }
  return { steps, show };
}
