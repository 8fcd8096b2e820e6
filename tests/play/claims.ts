// Compares what the guide, the stage and the inspector say with the cluster's objects.
import { actionsOf } from '../../src/app/state/queries/actions.ts';
import { pageState, store } from '../../src/app/state/index.ts';
import { statusOf } from '../harness/status.ts';
import { objectAt } from './cluster.ts';
import { agree, Finding } from './finding.ts';
import { guideClaims } from './guide-claims.ts';
import { inspectorClaims } from './inspector-claims.ts';
import { statusElement, type Screen } from './screen.ts';
import { checkShape, menuTextOf, type Status } from './shape.ts';
import { checkStage } from './stage.ts';
import { plain, saidIn } from './texts.ts';

/** The status whose headline is on the screen. It must be one that the facts of this moment give. */
async function shownStatus(): Promise<Status | undefined> {
  const title = statusElement()?.querySelector('.guide__title');
  if (!title || store().stepView.moment || pageState.getState().mode === 'explore') return undefined;
  const { language } = store().settings.getState();
  const status = await statusOf(store(), language);
  const shown = plain(title.textContent);
  if (status.facts.cluster === 'loading') return undefined;
  if (shown === plain(status.headline.title)) return status;
  // The user may have selected an earlier action or another problem.
  for (const picked of [
    { action: store().highlight.getState().listedAction ?? undefined },
    ...status.problems.map(({ id }) => ({ problem: id })),
    { problem: 'load' },
  ]) {
    const other = await statusOf(store(), language, picked);
    if (shown === plain(other.headline.title)) return other;
  }
  agree('The guide is up to date', 'headline', shown, plain(status.headline.title));
  return undefined;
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
  const status = await shownStatus();
  checkShape(status);
  checkAwaitedPods();
  for (const said of saidIn(`${guide}\n${menuTextOf(status)}`, ({ key }) => key in guideClaims))
    if (!guideClaims[said.key]!(said.values)) throw falseClaim('guide', said);
  const selected = objectAt(store().selection.getState().selected?.key ?? '');
  for (const said of saidIn(inspector, ({ key }) => selected && key in inspectorClaims))
    if (!inspectorClaims[said.key]!(said.values, selected!)) throw falseClaim('inspector', said);
}
