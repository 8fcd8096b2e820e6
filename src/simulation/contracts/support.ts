/** Names separated by white space. A name that ends with `*` stands for every name that starts like it. */
type Names = string;

/** Maps names to the end of their note, which follows "… isn't simulated, so": `it has no effect`. */
type Consequences = Readonly<Record<Names, string>>;

/** What a reader does with each field, annotation or option that the real program accepts. */
export interface SupportDeclaration {
  /** The heading in docs/APPENDIX.md, such as `curl options`. */
  readonly title: string;
  /** How a note refers to an entry, such as `curl --http2`. By default, the name alone. */
  readonly label?: (name: string) => string;
  readonly implemented: Names;
  /** What the docs say instead of their number, for a reader that lists its entries elsewhere. */
  readonly implementedText?: string;
  /** Accepted without a note, because the real effect couldn't be observed in a simulated cluster either. */
  readonly inert?: Names;
  /** Accepted and ignored, with a note. */
  readonly noted?: Consequences;
  /** Fails with a note, because carrying on would give a wrong result. */
  readonly unsupported?: Consequences;
}

/** `unknown` means that the real program doesn't accept the name, so the reader fails with the real error. */
export type Verdict =
  | { readonly status: 'implemented' | 'inert' | 'unknown'; readonly note?: undefined }
  | { readonly status: 'noted' | 'unsupported'; readonly note: string };

type Entry =
  | { readonly status: 'implemented' | 'inert' }
  | { readonly status: 'noted' | 'unsupported'; readonly consequence: string };

/** A line that the real program wouldn't print. Write it to stderr or a log, never into a real program's data. */
export const kubeglassNote = (text: string): string => `Kubeglass note: ${text}`;

export const notSimulatedNote = (what: string, consequence = 'it has no effect'): string =>
  kubeglassNote(`${what} isn't simulated, so ${consequence}.`);

const MAX_LISTED = 12;

/** One note for all of the settings that a server ignores. Undefined if there are none. */
export function ignoredSettingsNote(title: string, ignored: readonly string[]): string | undefined {
  const names = [...new Set(ignored)];
  if (names.length === 0) return undefined;
  const more = names.length > MAX_LISTED ? ` and ${names.length - MAX_LISTED} more` : '';
  return kubeglassNote(
    `these ${title} aren't simulated or checked for typos, and have no effect: ${names.slice(0, MAX_LISTED).join(', ')}${more}.`,
  );
}

const shownNotes = new WeakMap<object, Set<string>>();
const MAX_NOTES = 100;

/** Whether `reader`, such as a log or a command, hasn't been shown this note yet. From now on, it has. */
export function isNewNote(reader: object, note: string): boolean {
  const shown = shownNotes.get(reader) ?? new Set();
  if (shown.has(note) || shown.size >= MAX_NOTES) return false;
  shownNotes.set(reader, shown.add(note));
  return true;
}

export const splitNames = (names: Names = ''): string[] => names.split(/\s+/).filter((name) => name !== '');

/** Export instances from a file whose name ends with `support.ts`, so that docs/APPENDIX.md lists them. */
export class Support {
  readonly declaration: SupportDeclaration;
  private readonly entries = new Map<string, Entry>();
  private readonly prefixes: readonly string[];

  /** Throws if a name is declared twice. */
  constructor(declaration: SupportDeclaration) {
    this.declaration = declaration;
    for (const status of ['implemented', 'inert'] as const) this.add(declaration[status], { status });
    for (const status of ['noted', 'unsupported'] as const)
      for (const [names, consequence] of Object.entries(declaration[status] ?? {}))
        this.add(names, { status, consequence });
    this.prefixes = this.names.filter((name) => name.endsWith('*')).sort((a, b) => b.length - a.length);
  }

  get names(): string[] {
    return [...this.entries.keys()];
  }

  /** An exact name wins over a prefix, and a longer prefix over a shorter one. `label` replaces the name in a note. */
  check(name: string, label?: string): Verdict {
    const key = this.entries.has(name) ? name : this.prefixes.find((prefix) => name.startsWith(prefix.slice(0, -1)));
    const entry = key === undefined ? undefined : this.entries.get(key);
    if (!entry) return { status: 'unknown' };
    if (!('consequence' in entry)) return entry;
    const what = label ?? this.declaration.label?.(name) ?? name;
    return { status: entry.status, note: notSimulatedNote(what, entry.consequence) };
  }

  /** The notes for the names that have one, without repeats. */
  notes(names: Iterable<string>): string[] {
    return [...new Set(names)].flatMap((name) => this.check(name).note ?? []);
  }

  /** The names that aren't declared. A test passes the real program's list and expects none. */
  undeclared(names: Iterable<string>): string[] {
    return [...names].filter((name) => this.check(name).status === 'unknown');
  }

  private add(names: Names | undefined, entry: Entry): void {
    for (const name of splitNames(names)) {
      if (this.entries.has(name)) throw new Error(`${this.declaration.title}: ${name} is declared twice`);
      this.entries.set(name, entry);
    }
  }
}

/** Names are `Type.field`, with the types of the API reference, or `Type.field=value` for a single value. */
export const fields = (types: Readonly<Record<string, string>>): string =>
  Object.entries(types)
    .flatMap(([type, names]) => splitNames(names).map((name) => `${type}.${name}`))
    .join(' ');
