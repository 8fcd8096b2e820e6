// A mistake is plain data without any Secret value, so it can be stored, sent from a worker and worded in any language.
import type { ObjectName } from '../protocol/commands/import.ts';
import type { Obstacle } from '../read-cluster/obstacles.ts';
import type { Component } from '../read-cluster/outage.ts';
import type { english } from './english/index.ts';
import type { FieldPath } from './spec/references.ts';

export type RuleId = keyof typeof english.rules | 'initScript' | 'schedule';
export type CauseId = keyof typeof english.cause | Component;
/** What the run showed. */
export type Symptom = keyof typeof english.symptoms;
export type Assumption = keyof typeof english.assumptions;
export type Values = Readonly<Record<string, string | number | undefined>>;

/** One of the places that disagree. A document that can't be parsed has only a `path` and a `line`. */
export interface Side {
  readonly object?: ObjectName | undefined;
  readonly field?: FieldPath | undefined;
  /** The field's value, or the part of it that matters. */
  readonly value?: string | undefined;
  /** What to call the value in a picture. Default: the field's name. */
  readonly label?: string | undefined;
  readonly path?: string | undefined;
  readonly line?: number | undefined;
  /** Set if only `line` can locate it, because its field is written more than once. */
  readonly isAtLine?: boolean;
}

/** `replace` changes a word inside a string, and so keeps a password beside it. `insert` adds items before an index. */
export type Change =
  | { readonly set: unknown }
  | { readonly replace: string; readonly by: string }
  | { readonly insert: readonly unknown[] }
  | { readonly rename: string }
  | { readonly moveTo: FieldPath }
  | { readonly remove: true }
  | { readonly lineAbove: string };

export type Edit = Change & { readonly side: Side };

/** A likely correction. It hasn't been tested. */
export interface Fix {
  readonly label: keyof typeof english.fixes;
  readonly values?: Values;
  readonly edits: readonly Edit[];
  /** The fixes whose edits follow its own in `edits`. */
  readonly others?: readonly Fix[];
  /** Set if a run would pass whether or not it's right, because a stand-in follows the changed field. */
  readonly isUntestable?: boolean;
}

/** What the words for a problem need. */
export interface ProblemSummary {
  readonly cause: CauseId;
  readonly values: Values;
  /** The scheduler's reasons, if the cause is that no node can run the pod. */
  readonly obstacles?: readonly Obstacle[] | undefined;
  readonly log?: readonly string[] | undefined;
}

/** The problems that a rule's mistakes can be behind. */
export interface Explains {
  /** A problem with one of these symptoms, if its own cause is a general one. */
  readonly symptoms?: readonly Symptom[];
  /** A problem with one of these causes. */
  readonly causes?: readonly CauseId[];
}

export interface Mistake extends Explains {
  readonly rule: RuleId;
  /** Selects `text_VARIANT` and `title_VARIANT`, where the rule has them. */
  readonly variant?: string | undefined;
  readonly values?: Values;
  /** The first is the likelier mistake. In the text, `§1` and `§2` refer to them. */
  readonly sides: readonly Side[];
  /** Other objects that fail because of it. */
  readonly affects?: readonly ObjectName[];
  readonly symptom?: Symptom | undefined;
  /** If set, the mistake is only suspected. */
  readonly assumes?: Assumption | undefined;
  /** Set if nothing suggests that it's wrong. It's then no finding, and is only listed as not tested. */
  readonly isNote?: boolean | undefined;
  /** Kubernetes' or a program's own message. */
  readonly detail?: string | undefined;
  readonly fixes?: readonly Fix[];
  /** In the result of a headless run: the problem that it stands for. */
  readonly problem?: ProblemSummary | undefined;
}

export const keyOfName = ({ kind, namespace = '', name }: ObjectName): string => `${kind}/${namespace}/${name}`;

export const placeOf = ({ object, field = [], path, line }: Side = {}): string =>
  object ? `${keyOfName(object)} ${field.join('.')}` : `${path}:${line}`;

/** The same for one mistake in two runs. */
export const idOf = ({ rule, sides }: Mistake): string => `${rule} ${placeOf(sides[0])} ${sides[0]?.value ?? ''}`;

export const objectsIn = ({ sides, affects = [] }: Mistake): ObjectName[] => [
  ...sides.flatMap(({ object }) => object ?? []),
  ...affects,
];

const rankOf = ({ symptom, assumes }: Mistake): number =>
  symptom === 'rejected' ? -1 : 2 * Number(!symptom) + Number(assumes !== undefined);

/** Rejections first, then what else the run showed, and of each the certain before the suspected. */
export const byEvidence = (a: Mistake, b: Mistake): number => rankOf(a) - rankOf(b);

/** Whether the API server refuses to change a field once its object exists. */
export const isImmutable = ({ object, field = [] }: Side): boolean =>
  /^(Pod|Job|PersistentVolumeClaim) spec|^(Deployment|\w+Set) spec,(selector|serviceName|volumeClaimTemplates)| roleRef/.test(
    `${object?.kind} ${field.join()}`,
  );
