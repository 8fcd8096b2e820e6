import { queueFigure } from '../../src/app/views/queue/draw.ts';
import { queueFacts } from '../../src/app/views/queue/facts.ts';
import type { ViewUnderTest } from './every-view.ts';

export { queueTexts as texts } from '../../src/app/views/queue/text/index.ts';

export const figure: ViewUnderTest['figure'] = (snapshot) => {
  const facts = queueFacts(snapshot);
  return facts && queueFigure(snapshot.world, facts);
};
