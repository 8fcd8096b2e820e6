import type { FrontMatter } from '../../logic/schema.ts';
import { type CatalogEntry, koreanPathOf } from '../course/catalog.ts';

/** What the page knows about a built-in practice exam without loading it. */
export interface ExamEntry extends Pick<CatalogEntry, 'title' | 'summary' | 'keywords' | 'minutes'> {
  /** The key of its lesson and of its stored attempt, such as `exam-cka`. */
  readonly id: string;
  /** Its name in links, such as `cka`. */
  readonly name: string;
}

const fronts = import.meta.glob('../../../../../lessons/exam-*.md', {
  query: '?catalog',
  import: 'default',
  eager: true,
}) as Readonly<Record<string, FrontMatter>>;

function entryOf(path: string): ExamEntry {
  const en = fronts[path]!;
  const ko = fronts[koreanPathOf(path)] ?? en;
  return {
    id: en.id,
    name: en.id.slice('exam-'.length),
    title: { en: en.title, ko: ko.title },
    summary: { en: en.summary ?? '', ko: ko.summary ?? '' },
    keywords: [...(en.keywords ?? []), ...(ko.keywords ?? [])],
    minutes: en.minutes!,
  };
}

export const exams: readonly ExamEntry[] = Object.keys(fronts)
  .filter((path) => !path.endsWith('.ko.md'))
  .sort()
  .map(entryOf);
