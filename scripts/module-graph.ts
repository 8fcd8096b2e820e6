import { parseSync, type Rolldown } from 'vite';

/** A name that a module takes from another. Without a name, it takes all of them. */
interface Binding {
  readonly from: string;
  readonly name: string | undefined;
}

type Module = Pick<
  Rolldown.ModuleInfo,
  'code' | 'importedIds' | 'dynamicallyImportedIds' | 'exports' | 'moduleSideEffects'
>;

interface Links {
  readonly imported: readonly Binding[];
  /** What the module passes on, by the name that it gives it. `export *` has no name. */
  readonly passed: readonly (Binding & { readonly as: string | undefined })[];
}

const nameOf = ({ kind, name }: { kind: string; name: string | null }): string | undefined =>
  kind === 'Default' ? 'default' : (name ?? undefined);

function linksOf({ code, importedIds }: Module): Links {
  const everything = { imported: importedIds.map((from) => ({ from, name: undefined })), passed: [] };
  if (!code || importedIds.length === 0) return everything;
  const { staticImports, staticExports } = parseSync('module.js', code).module;
  const passed = staticExports.flatMap(({ entries }) => entries).filter(({ moduleRequest }) => moduleRequest);
  const requests = [...staticImports, ...passed].map(({ moduleRequest }) => moduleRequest!);
  const paths = [...new Set(requests.toSorted((a, b) => a.start - b.start).map(({ value }) => value))];
  // Vite adds its helper for `import()` later. The other IDs are in the order of the paths, unless two are one file.
  const [added, ids] = [true, false].map((isAdded) =>
    importedIds.filter((id) => id.includes('preload-helper') === isAdded),
  );
  if (paths.length !== ids!.length) return everything;
  const idOf = ({ value }: { value: string }): string => ids![paths.indexOf(value)]!;
  return {
    imported: staticImports
      .flatMap(({ moduleRequest, entries }) =>
        entries.map(({ importName }) => ({ from: idOf(moduleRequest), name: nameOf(importName) })),
      )
      .concat(added!.map((from) => ({ from, name: undefined }))),
    passed: passed.map(({ moduleRequest, importName, exportName }) => ({
      from: idOf(moduleRequest!),
      name: nameOf(importName),
      as: nameOf(exportName),
    })),
  };
}

/** Which modules of a build load which others. Modules are named by their IDs. */
export class ModuleGraph {
  private readonly modules: ReadonlyMap<string, Module>;
  private readonly passed = new Map<string, Links['passed']>();
  private readonly needs = new Map<string, readonly string[]>();

  constructor(modules: ReadonlyMap<string, Module>) {
    this.modules = modules;
  }

  /** The modules that an `import()` names. */
  lazyModules(): Set<string> {
    return new Set(this.modules.values().flatMap(({ dynamicallyImportedIds }) => dynamicallyImportedIds));
  }

  /** The length of the modules' code before minifying, in characters. */
  sizeOf(ids: Iterable<string>): number {
    return Iterator.from(ids).reduce((sum, id) => sum + (this.modules.get(id)!.code?.length ?? 0), 0);
  }

  /** The modules whose IDs match. */
  find(pattern: RegExp): string[] {
    return [...this.modules.keys()].filter((id) => pattern.test(id));
  }

  /** `roots` and the modules that load together with them, without those that are `loaded` already. */
  loadedBy(roots: Iterable<string>, loaded: ReadonlySet<string> = new Set()): Set<string> {
    const found = new Set([...roots].flatMap((from) => this.ownersOf({ from, name: undefined }))).difference(loaded);
    for (const id of found) for (const needed of this.neededBy(id)) if (!loaded.has(needed)) found.add(needed);
    return found;
  }

  /** `roots` and all that they can load, at once or later. */
  reachableFrom(roots: readonly string[]): Set<string> {
    const found = this.loadedBy(roots);
    for (const id of found)
      for (const lazy of this.loadedBy(this.modules.get(id)!.dynamicallyImportedIds, found)) found.add(lazy);
    return found;
  }

  /** Like the bundler, this skips a module without side effects if it only passes a name on. */
  private neededBy(id: string): readonly string[] {
    return this.needs.getOrInsertComputed(id, () => {
      const { importedIds } = this.modules.get(id)!;
      if ([id, ...importedIds].every((one) => this.passedBy(one).length === 0)) return importedIds;
      const withEffects = importedIds.filter((other) => this.modules.get(other)!.moduleSideEffects !== false);
      return [
        ...new Set([
          ...withEffects,
          ...linksOf(this.modules.get(id)!).imported.flatMap((binding) => this.ownersOf(binding)),
        ]),
      ];
    });
  }

  private passedBy(id: string): Links['passed'] {
    // Parsing takes seconds for all modules, and few have such a statement.
    return this.passed.getOrInsertComputed(id, () =>
      /\bexport\s*[*{]/.test(this.modules.get(id)!.code ?? '') ? linksOf(this.modules.get(id)!).passed : [],
    );
  }

  /** The module that defines a name, or for all names each such module. */
  private ownersOf({ from, name }: Binding): string[] {
    const passed = this.passedBy(from);
    if (name === undefined) return [from, ...passed.flatMap((binding) => this.ownersOf(binding))];
    const named = passed.find(({ as }) => as === name);
    if (named) return this.ownersOf(named);
    const stars = passed.filter(({ as }) => as === undefined);
    if (stars.length === 0 || this.modules.get(from)!.exports.includes(name)) return [from];
    const mayHave = (star: Binding): boolean =>
      this.modules.get(star.from)!.exports.some((one) => one === name || one === '*');
    return stars.filter(mayHave).flatMap((star) => this.ownersOf({ from: star.from, name }));
  }
}
