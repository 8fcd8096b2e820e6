import type { SimulationCommand } from '../../../protocol/index.ts';
import type { actions } from '../../i18n/en/actions.ts';
import { store, type Notice } from '../../state/index.ts';

/** A command and the line that a notice shows for it. */
export interface Step {
  readonly command: SimulationCommand;
  readonly line: string;
}

export const kubectlStep = (line: string): Step => ({ command: { type: 'kubectl', line }, line });

/** Runs commands in order as one undo step, and stops at the first error. Resolves to whether all succeeded. */
export async function runSteps(steps: readonly Step[], isQuiet = false): Promise<boolean> {
  const page = store();
  for (const [index, { command, line }] of steps.entries()) {
    // If the user has rewound in the meantime, the command would start a branch without the earlier ones.
    if (index > 0) page.toPresent();
    const result = await page.actAndNotify(command, line, isQuiet);
    if (result && index > 0) page.branches.joinToPrevious(command);
    if (result?.exitCode !== 0) return false;
  }
  return true;
}

/** Shows a notice about an action, and returns its ID. It replaces earlier ones, which would pile up over the controls. */
export function notify(key: keyof typeof actions.notice, params: Notice['params'], more?: Partial<Notice>): number {
  const { notices, dismiss, tell } = store().notices.getState();
  const isReplaced = (one: Notice): boolean => one.tone === 'done' || (one.key.startsWith('actions:') && !one.stays);
  if (!more?.stays) for (const { id } of notices.filter(isReplaced)) dismiss(id);
  return tell({ tone: 'info', key: `actions:notice.${key}`, params, ...more });
}

/** Whether the user may change the cluster as a whole. A student in a class may not, nor may anyone in a challenge. */
export const ownsCluster = (): boolean => !store().playback.getState().isLocked && !store().world.isConcealed;
