import { behavior, type Behavior, type BehaviorCall } from '../../../protocol/behaviors/behavior.ts';
import { type Checked, take } from '../../../protocol/validation/schema.ts';
import { callsOf } from '../../../protocol/behaviors/behavior-fields.ts';

const asText = (text: string): string => text;

/** How each field's text becomes its value, in the order of the form. */
const READERS = {
  cpuMsPerRequest: Number,
  errorRate: Number,
  memory: asText,
  memoryGrowthPerMinute: asText,
  startupSeconds: Number,
  requiresEnv: (text: string): string[] => text.split(/[\s,]+/).filter(Boolean),
  port: Number,
  response: asText,
} as const;

export type Field = keyof typeof READERS;
export const FIELDS = Object.keys(READERS) as readonly Field[];

/** A behavior as it's typed. */
export interface Draft extends Readonly<Record<Field, string>> {
  readonly calls: readonly BehaviorCall[];
}

export const draftOf = (given: Behavior): Draft => ({
  ...(Object.fromEntries(FIELDS.map((field) => [field, [given[field] ?? []].flat().join(', ')])) as Record<
    Field,
    string
  >),
  calls: callsOf(given),
});

/** Empty fields are left out. A refusal names the field, such as `calls[1].address`. */
export function readDraft(draft: Draft, subject: Pick<Behavior, 'image' | 'workload'>): Checked<Behavior> {
  const filled = FIELDS.filter((field) => draft[field].trim() !== '');
  const values = Object.fromEntries(filled.map((field) => [field, READERS[field](draft[field].trim())]));
  const calls = draft.calls.map((call) => ({ ...call, address: call.address.trim() }));
  return take(behavior, { ...subject, ...values, calls }, '');
}
