import type { Release } from '../../versions/index.ts';
import { changesUpTo } from './changes.ts';
import descriptions from './generated/descriptions.json' with { type: 'json' };
import { laterDescriptionsModule } from './lazy.ts';
import type { FieldSchema, StructSchema } from './structure.ts';

export type ByField<T> = Readonly<Record<string, Readonly<Record<string, T | undefined>> | undefined>>;

/** The documentation of v1.32, by struct and field. */
const baseDescriptions: ByField<string> = descriptions;

const changesIn = (release: Release) =>
  release.hasSchemaChanges ? changesUpTo(release, laterDescriptionsModule.get().changes) : [];

/** Returns the documentation of a struct's field, or of the struct itself if `field` is empty. */
export const describeField = ({ name, release }: StructSchema, field: string): string | undefined =>
  changesIn(release).reduce(
    (text, change) => change.descriptions[name]?.[field] ?? text,
    baseDescriptions[name]?.[field],
  );

/** Whether the documentation calls a field required. That can change between versions without changing its JSON. */
export const isRequired = ({ name, release }: StructSchema, field: FieldSchema): boolean =>
  changesIn(release).reduce((was, change) => change.required[name]?.[field.name] ?? was, field.required);
