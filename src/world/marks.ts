import { append, getOrInsert } from '../protocol/collections.ts';
import { indexAfter, type MarkRecord } from '../protocol/index.ts';
import { Cells, type Cell } from './cell.ts';

const KEPT = 50_000;
/** Limit for bookmarks that the simulation creates. The newest are kept. */
export const MAX_BOOKMARKS = 1_000;
const NONE: readonly MarkRecord[] = Object.freeze([]);

/** The traffic that an import starts is part of that import, and a class's set-up is nobody's act. */
const isAct = ({ kind, params }: MarkRecord): boolean =>
  (kind === 'command' && !params['withImport'] && !params['byServer']) || kind === 'fault';

/** Reasons that are recorded for every pod and would drown out the others. */
const QUIET = /^(kube-proxy|endpointslice)\.|^kubelet\.unconfigured$/;
const SYSTEM = 'pods/kube-system/';

/** Whether a mark is worth showing on its own. */
export const isNews = ({ kind, method, about }: MarkRecord): boolean =>
  kind !== 'commit' && !QUIET.test(method) && !(method === 'kubelet.probe' && about.startsWith(SYSTEM));

/** Reasons, commands, faults and commits in time order, indexed by subject. */
export class Marks {
  private all: MarkRecord[] = [];
  /** The marks that are commands or faults. */
  private acts: MarkRecord[] = [];
  private readonly byAbout = new Map<string, MarkRecord[]>();
  /** Cached results of `about`. A new mark invalidates its subject's entry. */
  private readonly answers = new Map<string, readonly MarkRecord[]>();
  private readonly cells = new Cells<readonly MarkRecord[]>((about) => this.about(about));

  take(marks: readonly MarkRecord[]): void {
    if (marks.length === 0) return;
    const touched = new Set<string>(['']);
    for (const mark of marks) {
      this.all.push(mark);
      if (isAct(mark)) this.acts.push(mark);
      if (mark.about === '') continue;
      this.file(mark);
      touched.add(mark.about);
      this.answers.delete(mark.about);
    }
    if (this.all.length > KEPT * 1.1) this.forget();
    this.cells.tell(touched);
  }

  /** All marks about an object key or actor ID, oldest first. Returns a new array after marks are added. */
  about(key: string): readonly MarkRecord[] {
    if (key === '') return this.all;
    return getOrInsert(this.answers, key, () => this.byAbout.get(key)?.slice() ?? NONE);
  }

  /** A cell for `about(key)`. With '', it notifies on every mark but keeps the same array, so read with `between`. */
  cell(key: string): Cell<readonly MarkRecord[]> {
    return this.cells.cell(key);
  }

  /** Marks with atUs in (fromUs, toUs], oldest first. */
  between(fromUs: number, toUs: number): readonly MarkRecord[] {
    return this.all.slice(indexAfter(this.all, fromUs), indexAfter(this.all, toUs));
  }

  /** The last matching mark at or before `us`. Searches at most `most` marks. */
  lastBefore(us: number, passes: (mark: MarkRecord) => boolean, most = 500): MarkRecord | undefined {
    const end = indexAfter(this.all, us);
    for (let index = end - 1; index >= Math.max(0, end - most); index--)
      if (passes(this.all[index]!)) return this.all[index];
    return undefined;
  }

  /** The last command or fault at or before `us`. */
  lastAct(us: number): MarkRecord | undefined {
    return this.acts.findLast(({ atUs }) => atUs <= us);
  }

  /** The commands and faults at or before `us`, oldest first. */
  actsUntil(us: number): readonly MarkRecord[] {
    return this.acts.filter(({ atUs }) => atUs <= us);
  }

  truncate(us: number): void {
    this.all.length = indexAfter(this.all, us);
    this.reindex();
  }

  clear(): void {
    this.all = [];
    this.reindex();
  }

  private forget(): void {
    this.all = this.all.slice(-KEPT);
    this.reindex();
  }

  private reindex(): void {
    const touched = new Set(['', ...this.byAbout.keys()]);
    this.byAbout.clear();
    this.answers.clear();
    this.acts = this.all.filter(isAct);
    for (const mark of this.all) if (mark.about !== '') this.file(mark);
    this.cells.tell(touched);
  }

  private file(mark: MarkRecord): void {
    append(this.byAbout, mark.about, mark);
  }
}
