// Compares what the guide, the stage and the inspector say with the cluster's objects.
import { actionsOf } from '../../src/app/state/actions.ts';
import { pageState, store } from '../../src/app/state/index.ts';
import { statusOf } from '../harness/status.ts';
import { objectAt } from './cluster.ts';
import { agree, Finding } from './finding.ts';
import { guideClaims } from './guide-claims.ts';
import { inspectorClaims } from './inspector-claims.ts';
import { statusElement, type Screen } from './screen.ts';
import { checkStage } from './stage.ts';
import { plain, saidIn } from './texts.ts';

/** The headline on the screen is the one that the facts of this moment give. */
async function checkHeadline(): Promise<void> {
  const title = statusElement()?.querySelector('.guide__title');
  if (!title || pageState.getState().mode === 'explore') return;
  const { language } = store().settings.getState();
  const { headline, facts, problems } = await statusOf(store(), language);
  const shown = plain(title.textContent);
  if (facts.cluster === 'loading' || shown === plain(headline.title)) return;
  // The user may have selected an earlier action or another problem.
  for (const picked of [
    { action: store().highlight.getState().listedAction ?? undefined },
    ...problems.map(({ id }) => ({ problem: id })),
  ])
    if (shown === plain((await statusOf(store(), language, picked)).headline.title)) return;
  agree('The guide is up to date', 'headline', shown, plain(headline.title));
}

/** The guide names the pods that an action waits for. */
function checkAwaitedPods(): void {
  const awaited = actionsOf(store().world).flatMap(({ wait }) => wait?.objects ?? []);
  const gone = awaited.find((key) => key.startsWith('pods/') && !objectAt(key));
  if (gone) throw new Finding('The guide agrees with the objects', `an action waits for ${gone}, which is gone`);
}

const falseClaim = (part: string, { key, text }: { key: string; text: string }): Finding =>
  new Finding(`The ${part} agrees with the objects`, `${key}: "${text}"`);

export async function checkClaims({ guide, inspector }: Screen): Promise<void> {
  checkStage();
  await checkHeadline();
  checkAwaitedPods();
  for (const said of saidIn(guide, ({ key }) => key in guideClaims))
    if (!guideClaims[said.key]!(said.values)) throw falseClaim('guide', said);
  const selected = objectAt(store().selection.getState().selected?.key ?? '');
  for (const said of saidIn(inspector, ({ key }) => selected && key in inspectorClaims))
    if (!inspectorClaims[said.key]!(said.values, selected!)) throw falseClaim('inspector', said);
}
