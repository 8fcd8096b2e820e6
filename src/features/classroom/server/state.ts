import { randomBytes, randomInt } from 'node:crypto';
import type { DeckPosition, LessonProgress, OwnBookmark, Student, StudentAction } from '../../../protocol/index.ts';
import type { PollChange } from '../../../protocol/host/class.ts';
import { NO_SHOPS, type ShopsState } from './shops/record.ts';

export interface StudentRecord extends Student {
  /** The secret in the student's cookie and kubeconfig. */
  readonly key: string;
  readonly progress?: LessonProgress;
  readonly actions: number;
}

export interface PollRecord extends PollChange {
  readonly id: string;
  readonly choices: number;
  readonly revealed: boolean;
  readonly answers: readonly (readonly [voter: string, choice: number])[];
  /** The answers of the first vote, once the second has begun. */
  readonly firstAnswers?: PollRecord['answers'];
}

/** What a server knows besides its session, as plain JSON. It contains credentials. */
export interface ClassState extends ShopsState {
  /** The admin token of a class that was started without `--token`. */
  readonly token: string;
  readonly code: string;
  readonly students: readonly StudentRecord[];
  /** The IDs of removed students. They aren't reused, because their files are still in the session. */
  readonly removed: readonly string[];
  readonly actions: readonly StudentAction[];
  readonly slides: readonly OwnBookmark[];
  readonly position: DeckPosition;
  readonly polls: readonly PollRecord[];
}

/** No vowels, so that a code is never a word, and no characters that look alike. */
const CODE_CHARACTERS = 'BCDFGHJKMNPQRSTVWXZ23456789';
const CODE_LENGTH = 6;

export const newKey = (): string => randomBytes(18).toString('base64url');
export const newCode = (): string =>
  Array.from({ length: CODE_LENGTH }, () => CODE_CHARACTERS[randomInt(CODE_CHARACTERS.length)]).join('');

/** Holds the state of a class. Every server has one, because slides and polls also work without `--class`. */
export class ClassStore {
  state: ClassState;
  private readonly listeners = new Set<(changes: Partial<ClassState>) => void>();

  /** `saved` is the state of an earlier run of the server. */
  constructor(saved: Partial<ClassState> = {}) {
    this.state = {
      token: newKey(),
      code: newCode(),
      students: [],
      removed: [],
      actions: [],
      slides: [],
      position: { at: -1, open: true },
      polls: [],
      ...NO_SHOPS,
      ...saved,
    };
  }

  /** The listener is called after every change, before the client that caused it gets a response. */
  subscribe(listener: (changes: Partial<ClassState>) => void): void {
    this.listeners.add(listener);
  }

  update(changes: Partial<ClassState>): void {
    this.state = { ...this.state, ...changes };
    for (const listener of this.listeners) listener(changes);
  }
}
