import type { SimulationCommand } from '../../../protocol/index.ts';
import type { CodeBlock } from './lesson.ts';
import type { Action } from './schema.ts';

/** The terminal in which a lesson runs its own commands. The learner doesn't see it. */
export const SETUP_TERMINAL = 'lesson';

/** The terminal in which a task's tests run their commands, in a copy of the cluster. */
export const TEST_TERMINAL = 'test';

/** The command that performs an action, or undefined for `sleep`. Text is typed in the terminal with this ID. */
export function commandOf(action: Action, terminal: string): SimulationCommand | undefined {
  if (typeof action === 'string') return { type: 'terminal', terminal, input: `${action.trimEnd()}\n` };
  if ('sleep' in action) return undefined;
  if ('apply' in action) return { type: 'apply', manifest: action.apply };
  if ('fault' in action) return { type: 'fault', ...action };
  const { traffic: service, ...rest } = action;
  return { type: 'traffic', service, ...rest };
}

/** An action as text, for reports and notices. */
export function describeAction(action: Action): string {
  if (typeof action === 'string') return action.trimEnd();
  if ('sleep' in action) return `sleep ${action.sleep}`;
  if ('apply' in action) return 'kubectl apply -f -';
  if ('fault' in action) return ['fault', action.fault, action.target, action.peer ?? []].flat().join(' ');
  return `traffic ${action.traffic} ${action.requestsPerSecond}/s`;
}

/** What a code block's Run or Apply button does, if it has one. */
export const actionOf = ({ button, text }: CodeBlock): Action | undefined =>
  button === 'run' ? text : button === 'apply' ? { apply: text } : undefined;
