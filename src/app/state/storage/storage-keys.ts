/** Every key in Web Storage, apart from those of saved sessions. A `*` stands for any text. Keys never change. */

/** The texts of the editors. See `Draft`. */
const DRAFT_KEYS = [
  'kubeglass.manifest',
  'kubeglass.own-yaml',
  'kubeglass.scenario',
  'kubeglass.lesson-source',
  'kubeglass.lesson-translation',
] as const;

/** What a user made. It is written through `StoredWork`, and is part of a backup. */
export const WORK_KEYS = [
  ...DRAFT_KEYS,
  'kubeglass.editors',
  'kubeglass.lessons',
  'kubeglass.unfinished:*',
  'kubeglass.notes',
  'kubeglass.graded:*',
  'kubeglass.homework:*',
  'kubeglass.homework.original',
  'kubeglass.served-slides',
] as const;

/** Followed by an ID, a slash and a work key. It holds a version of that work that isn't in use. */
export const OTHER_VERSION = 'kubeglass.other-version:';

type Matching<Pattern> = Pattern extends `${infer Prefix}*` ? `${Prefix}${string}` : Pattern;

export type DraftKey = (typeof DRAFT_KEYS)[number];
/** An earlier draft or another version has a key of its own, which is written once. */
export type WorkKey =
  Matching<(typeof WORK_KEYS)[number]> | `${DraftKey}.earlier.${string}` | `${typeof OTHER_VERSION}${string}`;

/** What isn't work, or can't be overwritten by another tab. It is written with `keep`. */
export type StateKey =
  // Preferences, and the terminal's history. A tab writes only what it changed.
  | 'kubeglass.settings'
  | 'kubeglass.viKeys'
  | 'kubeglass.hidden-names'
  | 'history'
  // Students' hand-ins, which stay out of backups. A tab adds to what is stored.
  | 'kubeglass.grades'
  // Each tab has its own value in sessionStorage.
  | 'kubeglass.attempt'
  | 'kubeglass.editors'
  | 'kubeglass.lesson'
  | 'kubeglass.lesson.own'
  | 'kubeglass.lesson-source.played'
  | 'kubeglass.notes-window'
  | `kubeglass.own-yaml.${'typed' | 'seen'}`
  | 'kubeglass.presented-slide'
  | 'kubeglass.drill'
  | 'kubeglass.drill.open'
  | 'kubeglass.experiments'
  | 'kubeglass.round'
  | 'kubeglass.review'
  | 'kubeglass.waiting'
  | `kubeglass.answer.${string}`
  // Kubeglass's own records.
  | 'kubeglass.retry'
  | `${DraftKey}.example`
  | `kubeglass.own-yaml.${'run' | 'behind'}`
  | 'kubeglass.probe'
  | 'kubeglass.lessons.unreadable'
  | 'kubeglass.lent-slides'
  | 'kubeglass.running-order'
  | 'kubeglass.visited'
  | `kubeglass.poll.${string}`
  | 'kubeglass.voter'
  | 'kubeglass.browser-id'
  | 'kubeglass.empty-cluster-offer'
  | 'kubeglass.eviction-notice';

export const isDraftKey = (key: string): key is DraftKey => DRAFT_KEYS.some((draft) => draft === key);

export const isWorkKey = (key: string): key is WorkKey =>
  WORK_KEYS.some((pattern) => (pattern.endsWith('*') ? key.startsWith(pattern.slice(0, -1)) : key === pattern)) ||
  key.startsWith(OTHER_VERSION) ||
  DRAFT_KEYS.some((draft) => key.startsWith(`${draft}.earlier.`));
