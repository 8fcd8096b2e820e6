import type { Condition } from '../../../../read-cluster/objects.ts';
import type { fields } from '../../../i18n/en/fields.ts';
import type { panels } from '../../../i18n/en/panels.ts';
import type { World } from '../../../state/index.ts';

export type Tone = 'plain' | 'ok' | 'wait' | 'bad' | 'lost' | 'soft';

/** A field whose name is translated. */
export type FieldName = keyof typeof fields.names;

/** One line: a field and its value. `link` is an object key to go to. */
export interface Fact {
  /** An untranslated Kubernetes name, such as a container, condition or column. */
  readonly label: string;
  /** The translatable field name. If set, it's shown instead of `label`. */
  readonly field?: FieldName;
  readonly value: string;
  readonly tone?: Tone;
  readonly note?: string;
  readonly link?: string;
}

export interface Section {
  readonly title: keyof typeof panels.sections;
  readonly facts: readonly Fact[];
}

/** The data available to fact builders besides the object itself. */
export interface FactContext {
  readonly world: World;
  readonly nowUs: number;
}

/** True is healthy for most conditions, but unhealthy for those that report a problem. */
function conditionFact({ type, status, reason, message }: Condition): Fact {
  const troubled = /Pressure|Failure|Unavailable|DisruptionTarget|Unschedulable/.test(type);
  const good = status === (troubled ? 'False' : 'True');
  const tone = status === 'Unknown' ? 'lost' : good ? 'ok' : troubled ? 'bad' : 'wait';
  const note = [reason, message].filter((text) => text !== undefined && text !== '').join(': ');
  return { label: type, value: status, tone, ...(note ? { note } : {}) };
}

export function conditionsSection(conditions: readonly Condition[] | undefined): Section[] {
  return conditions?.length ? [{ title: 'conditions', facts: conditions.map(conditionFact) }] : [];
}

/** Builds facts from field and value pairs, skipping empty values. */
export function facts(...pairs: readonly (readonly [FieldName, unknown, Partial<Fact>?])[]): Fact[] {
  return pairs
    .filter(([, value]) => value !== undefined && value !== null && value !== '')
    .map(([field, value, more]) => ({ label: field, field, value: String(value), ...more }));
}
