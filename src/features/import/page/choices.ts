import { compareQuantities } from '../../../simulation/apimachinery/quantity.ts';
import { type ClusterShape, DEFAULT_STARTUP_SECONDS, IMPORT_LIMITS, type ImportOptions } from '../logic/types.ts';
import { MAX_STARTUP_SECONDS } from '../../../protocol/behaviors/stand-in.ts';

export const SHAPES = {
  single: { nodes: 1, zones: 1, cpu: '4', memory: '8Gi' },
  small: { nodes: 3, zones: 3, cpu: '4', memory: '8Gi' },
  medium: { nodes: 6, zones: 3, cpu: '8', memory: '32Gi' },
  large: { nodes: 12, zones: 3, cpu: '16', memory: '64Gi' },
} as const satisfies Record<string, ClusterShape>;

export type ShapeName = keyof typeof SHAPES;

/** The dialog's fields, as they were typed. */
export interface Choices extends Readonly<Record<keyof ClusterShape | 'startup', string>> {
  /** `default`: the nodes in the files, or `small` if there are none. */
  readonly shape: 'default' | 'custom' | ShapeName;
  /** Whether every image is a stand-in. Until the user decides, it is in a dump and isn't in an app. */
  readonly standIns?: boolean;
  readonly chosenStandIns?: readonly string[];
  readonly without?: ImportOptions['without'];
  readonly behaviors?: ImportOptions['behaviors'];
  readonly kustomization?: string;
  readonly otherFiles?: boolean;
}

export type TextField = keyof ClusterShape | 'startup';

/** The custom fields start from the last preset. */
export const fieldsOf = ({ nodes, zones, cpu, memory }: ClusterShape): Record<keyof ClusterShape, string> => ({
  nodes: String(nodes),
  zones: String(zones),
  cpu,
  memory,
});

export const DEFAULT_CHOICES: Choices = {
  shape: 'default',
  ...fieldsOf(SHAPES.small),
  startup: String(DEFAULT_STARTUP_SECONDS),
};

const isWhole = (text: string, min: number, max: number): boolean =>
  /^\d+$/.test(text.trim()) && Number(text) >= min && Number(text) <= max;

const isQuantity = (text: string, min: string, max: string): boolean =>
  compareQuantities(text.trim(), min) >= 0 && compareQuantities(text.trim(), max) <= 0;

/** The fields that are in use and don't have a valid value. */
export function invalidFields({ shape, nodes, zones, cpu, memory, startup }: Choices): TextField[] {
  const checks: [TextField, boolean][] = [
    ['nodes', isWhole(nodes, 1, IMPORT_LIMITS.nodes)],
    ['zones', isWhole(zones, 1, Number(nodes) || IMPORT_LIMITS.nodes)],
    ['cpu', isQuantity(cpu, '500m', '1024')],
    ['memory', isQuantity(memory, '512Mi', '16Ti')],
    ['startup', isWhole(startup, 0, MAX_STARTUP_SECONDS)],
  ];
  return checks
    .filter(([field, isValid]) => !isValid && (field === 'startup' || shape === 'custom'))
    .map(([field]) => field);
}

/** Undefined while a field is invalid. */
export function optionsOf(choices: Choices): ImportOptions | undefined {
  if (invalidFields(choices).length > 0) return undefined;
  const { shape, nodes, zones, cpu, memory, standIns, startup, kustomization, otherFiles, chosenStandIns } = choices;
  const custom = { nodes: Number(nodes), zones: Number(zones), cpu: cpu.trim(), memory: memory.trim() };
  return {
    ...(shape === 'default' ? {} : { shape: shape === 'custom' ? custom : SHAPES[shape] }),
    standIns: standIns !== false,
    startupSeconds: Number(startup),
    ...(chosenStandIns && { chosenStandIns }),
    ...(kustomization === undefined ? {} : { kustomization }),
    ...(choices.without && { without: choices.without }),
    ...(otherFiles ? { otherFiles } : {}),
  };
}
