import type { Picked } from '../../src/app/guide/status/focus.ts';
import './features.ts';
import { stepsOf } from '../../src/app/guide/status/steps/waits.ts';
import { chooseStatus, voiceFor } from '../../src/app/guide/status/choose.ts';
import { composeStatus } from '../../src/app/guide/status/compose.ts';
import { diagnosisOf } from '../../src/app/guide/status/diagnosis/diagnoser.ts';
import { diagnosisTexts } from '../../src/app/guide/status/diagnosis/text/index.ts';
import { readFacts, type StatusFacts } from '../../src/app/guide/status/facts.ts';
import { loadStatusTexts } from '../../src/app/guide/status/load/text/index.ts';
import type { Footer } from '../../src/app/guide/status/model.ts';
import { needsDiagnosis } from '../../src/app/guide/status/needs-diagnosis.ts';
import { changeLanguage, type Language } from '../../src/app/i18n/index.ts';
import { contributedCode } from '../../src/app/feature-api/index.ts';
import { createAppStore, type Store } from '../../src/app/state/index.ts';
import { givenBefore, shop, type SessionFile } from '../../src/protocol/index.ts';
import { openCluster } from './cluster-tab.ts';
import type { TestCluster } from './random-cluster.ts';
import { openTab } from './tab.ts';

await Promise.all([diagnosisTexts.load(), loadStatusTexts.load(), contributedCode('course').load()]);
await changeLanguage('ko');
await changeLanguage('en');

/**
 * What the status says at the time being viewed, with the `given` facts in place of the store's. `steps` are the texts of
 * "What happened", without their markup.
 */
export async function statusOf(
  store: Store,
  language: Language = 'en',
  picked: Picked = {},
  given: Partial<StatusFacts> = {},
) {
  const facts = { ...readFacts(store), ...given };
  const diagnosis = needsDiagnosis(store, facts) ? await diagnosisOf(facts, language) : undefined;
  const status = chooseStatus(facts, language, diagnosis, picked);
  const { topic, eyebrow, title, text, action, problem } = status;
  const situation = { ...status, facts, language, picked, pick: () => {}, hasPanels: true };
  const document = composeStatus(situation);
  const steps = action ? stepsOf(action, facts, voiceFor(action, facts, language)) : [];
  return {
    facts,
    status,
    problems: diagnosis?.problems ?? [],
    document,
    footer: document.footer as Footer,
    blocks: problem?.offers ?? [],
    headline: { topic, eyebrow, title, text },
    steps: steps.map((step) => step.text.replace(/[*`]/g, '')),
    times: steps.map(({ time }) => time),
  };
}

export async function openShop(first: SessionFile = shop): Promise<TestCluster> {
  const tab = await openTab({ first, givenBefore }, createAppStore);
  return { ...tab, ...openCluster(tab) };
}
