import { expect, test } from 'vitest';
import { FakeBrowser } from '../../../../tests/harness/fake-browser.ts';
import { warnAboutEviction } from './eviction.ts';
import { onPersistenceRefused } from '../session/persistence.ts';

const SAFARI = 'Mozilla/5.0 (Macintosh) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/605.1.15';
const CHROME = 'Mozilla/5.0 (Macintosh) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36';

test.each([
  ['Safari without persistent storage', SAFARI, false, ['eviction']],
  ['Safari with persistent storage', SAFARI, true, []],
  ['Chrome', CHROME, false, []],
])('the notices when %s first saves work', async (_, userAgent, isGranted, expected) => {
  const browser = new FakeBrowser();
  Object.assign(navigator, { userAgent });
  browser.persist.mockResolvedValue(isGranted);
  const page = await browser.open();
  const keys = () => page.store.notices.getState().notices.map(({ key }) => key);
  warnAboutEviction(page.store);
  expect(keys()).toEqual([]);
  page.addSlide('Mine');
  await page.settle();
  onPersistenceRefused(() => {});
  expect(keys()).toEqual(expected);
});
