import type { SimulationCommand } from '../../../protocol/index.ts';
import type { CodeBlock } from './lesson.ts';
import type { Action } from './schema.ts';

export { SETUP_TERMINAL } from '../../../protocol/index.ts';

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

const canonical = (command: SimulationCommand): string =>
  JSON.stringify({ ...command, copiedFrom: undefined }, Object.keys(command).sort());

export const isSameCommand = (a: SimulationCommand, b: SimulationCommand): boolean =>
  a.type === b.type && canonical(a) === canonical(b);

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
