// Finds a mistake's sides in the files, and makes a fix's edits there. The page runs this too.
import type { Edit, Fix, Side } from '../../../../diagnosis/model.ts';
import { insertItems, moveField, removeField, renameField, replaceWord, setField } from '../../../../yaml/edit.ts';
import { tryYaml } from '../../../../yaml/index.ts';
import { withLineFeeds } from '../pasted.ts';
import type { ImportFile } from '../types.ts';
import { findEntry, type OutlineEntry, outlineOf } from '../user-files/outline.ts';

/** Where the files have a field that the cluster stores under another name. */
const WRITTEN_AS: readonly (readonly [RegExp, string])[] = [
  [/^data\b/, 'stringData'],
  [/serviceAccountName$/, 'serviceAccount'],
  [/resources requests/, 'resources limits'],
  [/^spec metrics .*/, 'spec targetCPUUtilizationPercentage'],
];

function writtenField(entry: OutlineEntry, field: readonly string[] = []): readonly string[] {
  const others = WRITTEN_AS.map(([pattern, name]) => field.join(' ').replace(pattern, name).split(' '));
  return [field, ...others].find(entry.has) ?? field;
}

export interface Location {
  readonly path: string;
  readonly line: number;
  /** Where the side's value starts, if it's written there. Counts from 1. */
  readonly column?: number | undefined;
  /** The chart's file that Helm rendered the object from. */
  readonly template?: string | undefined;
  /** Set for a whole object. */
  readonly lastLine?: number | undefined;
}

/** Undefined for an object that isn't in the files. */
export function locationOf(outline: readonly OutlineEntry[], side: Side): Location | undefined {
  const { object, field, value, path, line } = side;
  const entry = object && (field ?? !line) ? findEntry(outline, object, side) : undefined;
  if (!entry || (side.isAtLine && entry.path !== path)) return path && line ? { path, line } : undefined;
  const written = writtenField(entry, field);
  const position = (value && entry.positionOf(written, value)) || {
    line: side.isAtLine ? line! : entry.lineOf(written),
  };
  const template = /^# Source: (\S+)/m.exec(entry.document.text)?.[1];
  return { path: entry.path, template, ...position, ...(!field && { lastLine: entry.lastLine }) };
}

function edited(entry: OutlineEntry, edit: Edit): string | undefined {
  const [{ text }, steps] = [entry.document, [...entry.steps, ...writtenField(entry, edit.side.field)]];
  if ('set' in edit) return setField(text, steps, edit.set);
  if ('replace' in edit) return replaceWord(text, steps, edit.replace, edit.by);
  // Admission gives a Pod lists that its file may not have.
  if ('insert' in edit)
    return entry.has(edit.side.field!.slice(0, -1))
      ? insertItems(text, steps, edit.insert)
      : setField(text, steps.slice(0, -1), edit.insert);
  if ('rename' in edit) return renameField(text, steps, edit.rename);
  return 'moveTo' in edit ? moveField(text, steps, [...entry.steps, ...edit.moveTo]) : removeField(text, steps);
}

const linesOf = ({ text }: ImportFile): string[] => withLineFeeds(text).split(/\r?\n/);

const withLines = (
  files: readonly ImportFile[],
  path: string,
  line: number,
  count: number,
  lines: readonly string[],
): ImportFile[] =>
  files.map((file) =>
    file.path === path
      ? {
          ...file,
          text: linesOf(file)
            .toSpliced(line - 1, count, ...lines)
            .join('\n'),
        }
      : file,
  );

function withEdit(files: readonly ImportFile[] | undefined, edit: Edit): readonly ImportFile[] | undefined {
  const { side, ...change } = edit;
  if ('lineAbove' in edit) return files && withLines(files, side.path!, side.line!, 0, [edit.lineAbove]);
  const entry = files && side.object && findEntry(files.flatMap(outlineOf), side.object, side);
  // The cluster has a placeholder wherever the files have a Secret's value.
  const after = entry && !JSON.stringify(change).includes('placeholder') && edited(entry, edit);
  if (!after || 'error' in tryYaml(after)) return undefined;
  const [old, lines] = [entry.document.text, after].map((text) => text.trimEnd().split('\n'));
  // The outline's text lacks any indentation that the whole document has in its file.
  const last = linesOf(files.find(({ path }) => path === entry.path)!)[entry.document.firstLine + old.length - 2];
  const margin = last.trimEnd().slice(0, -old.at(-1)!.length);
  const indented = lines.map((line) => line && margin + line);
  return withLines(files, entry.path, entry.document.firstLine, old.length, indented);
}

/** The files with a fix. Undefined if it changes nothing, or if one of its edits can't be made in their text. */
export function withFix(files: readonly ImportFile[], { edits }: Fix): readonly ImportFile[] | undefined {
  const changed = edits.reduce(withEdit, files);
  return changed?.some(({ text }, index) => text !== files[index].text) ? changed : undefined;
}
