// Links the editor's lines to the cluster's objects, in both directions.
import { createStore } from 'zustand/vanilla';
import { store, type World } from '../../../../app/state/index.ts';
import { resourceOf } from '../../../../diagnosis/cluster.ts';
import type { Side } from '../../../../diagnosis/model.ts';
import { splitObjectKey } from '../../../../read-cluster/objects.ts';
import { lineageOf } from '../../../../read-cluster/owners.ts';
import { locationOf } from '../../logic/check/places.ts';
import type { ImportFile, ObjectName } from '../../logic/types.ts';
import { findEntry, type Lines, type OutlineEntry } from '../../logic/user-files/outline.ts';
import { outlineOfAll, ownFiles } from './files.ts';

interface LinkState {
  /** The object that is marked in both the text and the picture. */
  readonly object?: ObjectName | undefined;
  /** The line to scroll to. The editor clears this when it has. */
  readonly wanted?: (Pick<Lines, 'path' | 'line'> & { readonly how: 'top' | 'center' | 'edit' }) | undefined;
  /** Which part gets the room if there isn't enough for both. */
  readonly front: 'editor' | 'verdict';
}

export const link = createStore<LinkState>()(() => ({ front: 'verdict' }));

/** An object's key, if the cluster has the object. */
export const keyIn = (world: World, { kind, namespace = 'default', name }: ObjectName): string | undefined =>
  [`${resourceOf(kind)}/${namespace}/${name}`, `${resourceOf(kind)}/${name}`].find((key) => world.object(key));

/** The object in the files that a key comes from. For a pod or a claim from a template, that's its workload. */
export function entryOf(world: World, key: string, files = ownFiles.getState().files): OutlineEntry | undefined {
  const [record, outline] = [world.object(key), outlineOfAll(files)];
  if (!record) return undefined;
  const { resource, namespace, name } = splitObjectKey(key);
  const own = [key, ...lineageOf(world, record)].map((one) => world.object(one)?.object);
  const names = own.flatMap((one) =>
    one ? [{ kind: one.kind, name: one.metadata.name }, ...(one.metadata.ownerReferences ?? [])] : [],
  );
  const isTemplate = ({ object }: OutlineEntry): boolean =>
    resource === 'persistentvolumeclaims' &&
    object.kind === 'StatefulSet' &&
    object.namespace === namespace &&
    name.replace(/-\d+$/, '').endsWith(`-${object.name}`);
  return (
    names.map((one) => findEntry(outline, { ...(one as ObjectName), namespace })).find(Boolean) ??
    outline.find(isTemplate)
  );
}

function lineIn(files: readonly ImportFile[], place: Side) {
  const found = locationOf(outlineOfAll(files), place);
  const text = found && files.find(({ path }) => path === found.path)?.text.split('\n', found.line)[found.line - 1];
  return text === undefined ? undefined : { ...found!, text };
}

/** Where a place is now, and whether that line has changed since `ran`. */
export function locate(place: Side, files: readonly ImportFile[], ran: readonly ImportFile[]) {
  const then = lineIn(ran, place);
  // While the user types, the object may not parse.
  const now = then && (lineIn(files, place) ?? lineIn(files, then));
  return (
    now && {
      path: now.path,
      line: now.line,
      column: now.column,
      lastLine: now.lastLine,
      isEdited: now.text !== then.text,
    }
  );
}

/** Opens a file's tab at a line. `edit` also puts the cursor there. */
export function showLine({ path, line }: Pick<Lines, 'path' | 'line'>, how: 'top' | 'center' | 'edit'): void {
  ownFiles.setState({ active: path });
  link.setState({ wanted: { path, line, how }, ...(how === 'edit' && { front: 'editor' }) });
}

/** Shows the lines of an object that was selected on the stage. */
export function showObject(key: string): void {
  const entry = entryOf(store().world, key);
  link.setState({ object: entry?.object });
  if (entry) showLine(entry, 'top');
}

let isFollowingCursor = false;

/** Marks the object that the cursor is in. An open inspector turns to it, but none opens, because it takes the editor's room. */
export function followCursor(path: string, line: number): void {
  const { world, selection } = store();
  const entry = outlineOfAll(ownFiles.getState().files).findLast(
    (one) => one.path === path && one.line <= line && line <= one.lastLine + 1,
  );
  link.setState({ object: entry?.object });
  const [key, { selected, select }] = [entry && keyIn(world, entry.object), selection.getState()];
  if (!key || !selected || entryOf(world, selected.key) === entry) return;
  isFollowingCursor = true;
  select({ kind: 'object', key });
  isFollowingCursor = false;
}

/** Keeps the text and the picture in step. Returns a function that stops this. */
export function linkToStage(): () => void {
  const { highlight, selection, world } = store();
  const mark = ({ object }: LinkState): void => {
    const key = object && keyIn(world, object);
    if (key !== highlight.getState().step?.[0]) highlight.setState({ step: key ? [key] : [] });
  };
  const stops = [
    link.subscribe(mark),
    selection.subscribe(({ selected, view }, before) => {
      if (selected && !isFollowingCursor && (selected !== before.selected || view === before.view))
        showObject(selected.key);
    }),
  ];
  mark(link.getState());
  return () => (stops.forEach((stop) => stop()), highlight.setState({ step: [] }));
}
