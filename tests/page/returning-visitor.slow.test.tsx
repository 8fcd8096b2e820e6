// Every kind of link, opened by someone who left something else open.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { drillPanel } from '../../src/features/drill/page/open.ts';
import { samplesOf } from '../released/artefacts.ts';
import {
  hashOf,
  inExam,
  inLesson,
  linkTo,
  settlesOn,
  sharedLesson,
  web,
} from '../../src/features/lesson/tests/returning-visitor.ts';

const { textOf } = samplesOf('bce8a69d');
const files: Record<string, string> = { '/monday.yaml': 'nodes: 1', '/lesson.md': textOf('lesson.md') };
beforeEach(() => void vi.stubGlobal('fetch', async (url: URL) => new Response(files[url.pathname])));
afterEach(() => void vi.unstubAllGlobals());

const links = [
  ['start', '#start=one', ''],
  ['z, from the same lesson', sharedLesson, ''],
  ['s', hashOf(samplesOf('67de7cb').textOf('share-link.txt')), ''],
  ['open, a scenario', '#open=monday.yaml', ''],
  ['open, a lesson', '#open=lesson.md', 'own:greeting'],
  ['lesson', '#lesson=watch', 'watch'],
  ['md', linkTo(web), 'own:web'],
  ['step', `#step=1&${linkTo(web).slice(1)}`, 'slide'],
  ['slides', '#slides=pod-dies', 'slide'],
  ['story', '#story=birth', 'story'],
  ['storm', '#storm=2026-12-22', 'storm'],
  ['exam', '#exam=cka', 'exam-cka'],
  ['curriculum', '#curriculum=ckad', 'curriculum'],
  ['homework', hashOf(textOf('homework/link.txt')), 'homework'],
  ['handin', hashOf(samplesOf('7c079287').textOf('homework/hand-in-links.txt')), 'homework'],
] as const;

describe.each(links)('a link (%s)', (_, hash, expected) => {
  test('wins over the lesson that another tab left open', async () => {
    const app = await inLesson();
    await app.revisit(hash, 'new tab');
    await settlesOn(app, expected);
  });

  test('wins over the exam and the drill that this tab left open', async () => {
    const app = await inExam();
    sessionStorage.setItem('kubeglass.drill.open', '');
    await app.revisit(hash, 'same tab');
    expect(drillPanel.getState().isOpen).toBe(false);
    await settlesOn(app, expected);
  });
});
