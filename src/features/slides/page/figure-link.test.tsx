import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { askedBy } from '../../../app/state/session/link-request.ts';
import { lessonLink } from '../../lesson/page/editor/link.ts';
import { sessionOf } from '../../../app/shell/links/sessions.ts';

const scale = (count: number): string =>
  `check: [{get: pods, count: ${count}}]\nsolution: kubectl scale deploy web --replicas=${count}`;
const source = webLesson(['Scale up', scale(3)], ['Scale again', `id: again\n${scale(4)}`], ['Done', 'id: done']);
const link = lessonLink({ source, translation: '' });

test('a step of a lesson file opens alone, after the earlier steps and before its own solution', async () => {
  const { store, until } = await openStore();
  async function open(hash: string) {
    let isDone = false;
    const session = sessionOf(askedBy(hash).opens).finally(() => (isDone = true));
    await until(() => isDone);
    return session;
  }
  const session = await open(`${link}&step=again`);
  expect(session?.bookmarks).toMatchObject([{ name: 'Scale again' }]);
  expect(JSON.stringify(session)).toContain('--replicas=3');
  expect(JSON.stringify(session)).not.toContain('--replicas=4');

  expect(await open('#step=1&start=shop')).toBeUndefined();
  expect(await open(`${link}&step=4`)).toEqual(lessonFrom(source).session);
  const notices = JSON.stringify(store.notices.getState().notices);
  expect(notices).toContain('has no step “4”, so the whole lesson opens');
  expect(notices).toContain('names a step but no lesson');
});
