import { freeName } from '../../state/commands/free-name.ts';
import { store } from '../../state/index.ts';
import type { Step } from './steps.ts';

/** Adds a machine that joins the cluster automatically. */
export function addNodeStep(): Step {
  const target = freeName(new Set(store().world.tables.machines.keys()), 'node', 1);
  return { command: { type: 'fault', fault: 'add-node', target }, line: `fault add-node ${target}` };
}
