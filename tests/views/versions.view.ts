import { expect } from 'vitest';
import type { ViewUnderTest } from './every-view.ts';

export { versionsFigure as figure } from '../../src/app/views/versions/draw.ts';
export { versionsTexts as texts } from '../../src/app/views/versions/text/index.ts';

/** Each kubelet has the version that kubectl prints. */
export const check: ViewUnderTest['check'] = async ({ sentences }, { kubectl }) => {
  const rows = (await kubectl('kubectl get nodes --no-headers')).trim().split('\n');
  for (const row of rows.map((line) => line.split(/\s+/)))
    expect(sentences.join()).toContain(`kubelet (${row[0]}): ${row.at(-1)}`);
};
