import * as z from 'zod/mini';
import type { DeckPosition, LessonProgress, PollChange } from '../../../protocol/host/class.ts';
import { type Checked, list, take, type Taken, text, whole } from '../../../protocol/validation/schema.ts';
import { type OwnBookmark, ownBookmark } from '../../../protocol/teaching/slide-file.ts';
import { MAX_CHOICES, MAX_NOTES } from '../../../protocol/teaching/slide.ts';

const MAX_SLIDES = 500;

const joinRequest = z.object({
  code: z.string(),
  name: z.string(),
  /** A random secret, with which a student asks to continue on this device. */
  ticket: z.optional(z.string().check(z.minLength(16), z.maxLength(64))),
});
export type JoinRequest = Taken<typeof joinRequest>;

/** The body of `POST /class/join`. The server checks the code and the name. */
export const parseJoinRequest = (value: unknown): Checked<JoinRequest> => take(joinRequest, value, 'body');

const progress = z.object({
  lesson: text(),
  title: text(),
  step: whole(0, 10_000),
  steps: whole(0, 10_000),
  done: z.boolean(),
});

/** The body of `PUT /class/progress`. */
export const parseProgress = (value: unknown): Checked<LessonProgress> => take(progress, value, 'body');

const deckChange = z.object({
  slides: z.optional(list(ownBookmark, MAX_SLIDES)),
  at: z.optional(whole(-1, MAX_SLIDES)),
  open: z.optional(z.boolean()),
  private: z.optional(z.boolean()),
});

/** The body of `PUT /deck`. */
export const parseDeckChange = (
  value: unknown,
): Checked<Partial<DeckPosition> & { readonly slides?: readonly OwnBookmark[] }> => take(deckChange, value, 'body');

const pollChange = z.object({
  revealed: z.optional(z.boolean()),
  clear: z.optional(z.boolean()),
  closed: z.optional(z.boolean()),
  round: z.optional(z.literal(2)),
  solution: z.optional(z.object({ right: whole(0, MAX_CHOICES - 1), explanations: list(text(MAX_NOTES), MAX_CHOICES) })),
});

/** The body of `PUT /polls/ID`, besides `choices`. */
export const parsePollChange = (value: unknown): Checked<PollChange> => take(pollChange, value, 'body');
