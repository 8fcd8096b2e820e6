// The kube-proxy process on a node, above the rules that it writes into the kernel.
import { translate } from '../../i18n/index.ts';
import type { Point, Rect } from '../drawing/model.ts';
import { drawComponent, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

/** The process and its arrow. */
export const PROXY_HEIGHT = 46;
export const CONTROL_LINE = { stroke: 'ink-soft', dashed: true, arrow: true } as const;

/** Whether a step asks where the nodes' rules come from, rather than where requests go. */
export const isAboutRules = ({ shown = [] }: Snapshot): boolean => shown.includes('rules');

/** Whether a step leaves it to the learner to find out which rules are wrong, and why. */
export const hidesProxy = ({ shown = [], isSolved }: Snapshot): boolean =>
  shown.includes('hide/kube-proxy') && !isSolved;

/** Whether a step leaves it to the learner to predict where each node forwards a request. */
export const hidesRules = (snapshot: Snapshot): boolean => hidesProxy(snapshot) && !isAboutRules(snapshot);

/** `problem` says why it isn't writing rules. */
export function drawProxy(sheet: Sheet, node: string, problem: string | undefined, rules: Rect): void {
  const t = translate('networkView');
  const box = { ...rules, y: rules.y - PROXY_HEIGHT, height: 24 };
  const from: Point = { x: box.x + box.width / 2, y: box.y + box.height };
  const [name, description] = [t('rules.proxy', { node }), problem ?? t('modes.writes')];
  sheet.say(`${name}: ${description}.`);
  const target = { kind: 'actor', key: `${node}/kube-proxy` } as const;
  sheet.thing({ ...box, name, description, target, part: `network/proxy-${node}` }, () =>
    drawComponent(sheet, 'kube-proxy', box, problem ? { label: problem, state: 'stopped' } : {}),
  );
  if (problem) return;
  sheet.line([from, { ...from, y: rules.y }], CONTROL_LINE);
  sheet.text(description, { x: from.x + 7, y: from.y + 2, ...NOTE });
}
