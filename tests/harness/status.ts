import './features.ts';
import { diagnosisOf, explanationsOf } from '../../src/app/guide/status/diagnosis/diagnoser.ts';
import { diagnosisTexts } from '../../src/app/guide/status/diagnosis/text/index.ts';
import { readFacts } from '../../src/app/guide/status/facts.ts';
import { headlineOf } from '../../src/app/guide/status/headline.ts';
import { loadStatusTexts } from '../../src/app/guide/status/load/text/index.ts';
import { isHeadline } from '../../src/app/guide/status/news.ts';
import { hasTrouble } from '../../src/app/guide/status/trouble.ts';
import { changeLanguage, type Language } from '../../src/app/i18n/index.ts';
import { contributedCode } from '../../src/app/registry/feature/index.ts';
import { readGravest } from '../../src/app/stage/failures/useOutage.ts';
import { createAppStore, viewUs, type Store } from '../../src/app/state/index.ts';
import { givenBefore, shop } from '../../src/protocol/index.ts';
import { openCluster } from './cluster-tab.ts';
import type { TestCluster } from './random-cluster.ts';
import { openTab } from './tab.ts';

await Promise.all([diagnosisTexts.load(), loadStatusTexts.load(), contributedCode('course').load()]);
await changeLanguage('ko');
await changeLanguage('en');

/** What the status says at the time being viewed, put together as the page does it. */
export async function statusOf(store: Store, language: Language = 'en') {
  const nowUs = viewUs(store.playback.getState());
  const latest = store.marks.lastBefore(nowUs, isHeadline);
  const news = latest && latest.atUs > nowUs - 20_000_000 ? latest : undefined;
  const facts = readFacts(store, { ...readGravest(store), news });
  const problems = hasTrouble(store, facts) ? await explanationsOf(facts, language) : [];
  const diagnosis = diagnosisOf(problems, facts, language, { choose: () => {} });
  return {
    facts,
    problems,
    blocks: diagnosis?.blocks ?? [],
    headline: diagnosis?.headline ?? headlineOf(facts, language),
  };
}

export async function openShop(): Promise<TestCluster> {
  const tab = await openTab({ first: shop, givenBefore }, createAppStore);
  return { ...tab, ...openCluster(tab) };
}
