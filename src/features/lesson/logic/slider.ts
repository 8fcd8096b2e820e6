import type { SimulationCommand } from '../../../protocol/index.ts';
import { milliValue, parseQuantity } from '../../../simulation/apimachinery/quantity.ts';
import { stepsOf } from '../../../yaml/index.ts';
import { findObjects } from './conditions/objects.ts';
import type { ClusterView } from './conditions/view.ts';
import type { Slider } from './schema.ts';

/** The value of a slider's field in the slider's unit, or undefined if the object or field doesn't exist. */
export function sliderValue({ object, namespace, field, unit }: Slider, view: ClusterView): number | undefined {
  const found = stepsOf(field).reduce<unknown>(
    (parent, name) => (parent as Readonly<Record<string, unknown>> | undefined)?.[name],
    findObjects(view.tables, object, namespace)[0]?.object,
  );
  if (typeof found === 'number') return found;
  if (typeof found !== 'string') return undefined;
  if (unit === undefined || unit === '%' || !parseQuantity(found)) return parseFloat(found);
  return milliValue(found) / milliValue(`1${unit}`);
}

const flagOf = (namespace: string | undefined): string => (namespace === undefined ? '' : ` -n ${namespace}`);

/** The command that starts a rollout, if the slider's field has no effect without one. */
export const rolloutCommand = ({ object, namespace, field }: Slider): string | undefined =>
  /rollingUpdate\.max/.test(field) ? `kubectl rollout restart ${object}${flagOf(namespace)}` : undefined;

/** The kubectl command that sets a slider's field. */
export function sliderCommand({ object, namespace, field, unit }: Slider, value: number): string {
  const where = flagOf(namespace);
  const steps = stepsOf(field);
  if (steps.join('.') === 'spec.replicas') return `kubectl scale ${object}${where} --replicas=${value}`;
  const patch = [{ op: 'add', path: `/${steps.join('/')}`, value: unit === undefined ? value : `${value}${unit}` }];
  return `kubectl patch ${object}${where} --type=json -p '${JSON.stringify(patch)}'`;
}

/** What moving a slider to a value does. `afterEach` needs a shell, so it gets a terminal of its own. */
export function sliderMove(slider: Slider, value: number): SimulationCommand {
  const line = sliderCommand(slider, value);
  if (!slider.afterEach) return { type: 'kubectl', line };
  return { type: 'terminal', terminal: 'slider', input: `${line} && ${slider.afterEach.trim()}\n` };
}
