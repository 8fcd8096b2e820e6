import { sortedEntries } from '../printers/json.ts';
import type { Describer } from './describer.ts';
import { describeEvents } from './events.ts';
import type { Lines } from './lines.ts';

/** Describes any kind without its own describer, field by field. Source: kubectl describe, genericDescriber. */
export const describeGeneric: Describer = function* (session, object, lines, { showEvents }) {
  const { metadata, apiVersion, kind, ...rest } = object;
  const { name, namespace, labels, annotations, managedFields, ...more } = metadata;
  void managedFields;
  lines.line(`Name:\t${name}`);
  lines.line(`Namespace:\t${namespace ?? ''}`);
  lines.labels(0, labels);
  lines.annotations(annotations);
  const all = { apiVersion, kind, metadata: more, ...rest };
  for (const [field, value] of sortedEntries(all)) printField(field, value, 0, lines);
  if (showEvents) yield* describeEvents(session, object, lines);
};

function printField(field: string, value: unknown, level: number, lines: Lines): void {
  const title = smartLabel(field, lines.release.has('JoinsAcronyms'));
  if (Array.isArray(value)) return printList(title, value, level, lines);
  if (value !== null && typeof value === 'object') {
    lines.at(level, `${title}:`);
    for (const [key, item] of sortedEntries(value)) printField(key, item, level + 1, lines);
  } else lines.at(level, `${title}:\t${value === null ? '<nil>' : String(value)}`);
}

function printList(title: string, list: readonly unknown[], level: number, lines: Lines): void {
  lines.at(level, `${title}:`);
  for (const item of list) {
    if (item !== null && typeof item === 'object' && !Array.isArray(item))
      for (const [key, value] of sortedEntries(item)) printField(key, value, level + 1, lines);
    else lines.at(level + 1, String(item));
  }
}

const acronyms = ['API', 'URL', 'UID', 'OSB', 'GUID'];

/** 'resourceVersion' to 'Resource Version'. Source: kubectl describe, smartLabelFor. */
function smartLabel(field: string, joinsAcronyms: boolean): string {
  if (/[^\p{L}-]/u.test(field)) return field;
  const words = field.split(/(?<=[a-z])(?=[A-Z-])|(?<=[A-Z])(?=[A-Z][a-z]|-)|(?<=-)(?=[^-])/);
  const label = words
    .map((word) =>
      acronyms.includes(word.toUpperCase()) ? word.toUpperCase() : word.charAt(0).toUpperCase() + word.slice(1),
    )
    .join(' ');
  return joinsAcronyms
    ? label.replace(/\b([A-Z]{2,}) (?=[A-Z])/g, (all, word: string) => (field.includes(word) ? word : all))
    : label;
}
