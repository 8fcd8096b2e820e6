import { keep, kept, store } from '../../../../app/state/index.ts';

/** A lesson that the user opened or wrote. */
export interface OwnLesson {
  readonly source: string;
  readonly translation?: string | undefined;
}

const STORAGE_KEY = 'kubeglass.lesson.own';
const PREFIX = 'own:';

const opened = new Map<string, OwnLesson>();

/** The name under which progress is saved. It stays the same when an own lesson is edited. */
export const progressKeyOf = (key: string): string => key.split('@')[0]!;

/**
 * Remembers a valid lesson so that it survives a reload, and returns the key that opens it: `enterLesson(key)`.
 * The key is new each time, and never that of a built-in lesson.
 */
export function addOwnLesson(id: string, lesson: OwnLesson): string {
  const key = `${PREFIX}${id}@${Date.now().toString(36)}${opened.size}`;
  const text = JSON.stringify({ key, ...lesson });
  opened.set(key, lesson);
  // An embedded lesson must not replace the one that the reader opened themselves.
  if (store().options.embedded) return key;
  keep(STORAGE_KEY, text);
  keep(STORAGE_KEY, text, 'tab');
  return key;
}

/** Another tab may have opened the same lesson since, under a new key. */
function stored(key: string, text = ''): OwnLesson | undefined {
  try {
    const { key: storedKey, source, translation } = JSON.parse(text) as Readonly<Record<string, unknown>>;
    if (progressKeyOf(String(storedKey)) !== progressKeyOf(key) || typeof source !== 'string') return undefined;
    return { source, translation: typeof translation === 'string' ? translation : undefined };
  } catch {
    return undefined;
  }
}

/** Copies the lesson that any tab opened last into this tab, because the next one overwrites it. */
function adopt(key: string): OwnLesson | undefined {
  const text = kept(STORAGE_KEY);
  const lesson = stored(key, text);
  if (lesson) keep(STORAGE_KEY, text, 'tab');
  return lesson;
}

export const findOwnLesson = (key: string): OwnLesson | undefined =>
  opened.get(key) ?? stored(key, kept(STORAGE_KEY, 'tab')) ?? adopt(key);
