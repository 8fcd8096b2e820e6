import * as z from 'zod/mini';
import { simulationCommand } from '../commands/commands.ts';
import { withRevision } from '../sessions/revision.ts';
import { instant, list, meets, refused, type Taken, text, whole } from '../validation/schema.ts';
import { MAX_CHOICES, MAX_NAME, MAX_NOTES } from './slide.ts';
import { topology } from '../scenarios/topology-file.ts';
import { viewNames } from './views.ts';

const key = text(600);
const word = text(40);

/** What the inspector shows: an object by its key (`pods/default/web`) or a process by its ID, and which view of it. */
export const target = z.object({ kind: z.enum(['object', 'actor']), key, view: z.optional(word) });

/** An object's story. With `step`, counted from 0, only that sentence is shown. */
export const story = z.object({ id: word, about: key, step: z.optional(whole(0, 1_000)) });

export const stageView = {
  /** The view of the stage. If absent, the one that draws what `show` names. */
  view: z.optional(z.enum(viewNames)),
  /** What that view is about: an object's key, a process's ID, or a name as in `show`. */
  subject: z.optional(key),
};

const isTempo = (value: unknown): boolean =>
  value === 'auto' || (typeof value === 'number' && value >= 0.01 && value <= 10_000);

const loggedCommand = z.object({
  atUs: instant,
  command: simulationCommand,
  /** Added when the command ends. A replay compares its own exit code with this one, and never acts on it. */
  exitCode: z.optional(whole(0, 255)),
});

/** A command log, in order of time. */
export const commandLog = list(loggedCommand, 1_000_000).check(
  refused((commands) => {
    const late = commands.findIndex(({ atUs }, index) => index > 0 && atUs < commands[index - 1]!.atUs);
    return late < 0 ? undefined : { at: [late, 'atUs'], code: 'order' };
  }),
);

/** A revision of the simulation's rules. A later one than this build knows runs under the current rules. */
export const revision = whole(1, 1_000_000);

const clusterFields = z.object({
  seed: text(),
  naming: z.enum(['asked', 'drawn']),
  revision: z.optional(revision),
  topology,
  commands: commandLog,
  playheadUs: instant,
});
const cluster = z.pipe(
  clusterFields,
  z.transform((fields: z.output<typeof clusterFields>) => withRevision(fields)),
);
/** The run that a slide shows a moment of, recorded up to `playheadUs`. The fields are those of a session file. */
export type SlideCluster = Taken<typeof cluster>;

/** Whether a slide can carry this image: a data URL, of a file of up to about 512 KB. */
export const isSlideImage = (url: string): boolean =>
  url.length <= 700_000 && /^data:image\/(png|jpeg|gif|webp|svg\+xml);base64,[\w+/=]+$/.test(url);

const slider = z.object({
  label: key,
  object: key,
  namespace: z.optional(key),
  field: key,
  min: z.number(),
  max: z.number(),
  step: z.optional(z.number()),
  unit: z.optional(z.enum(['m', 'Mi', 'Gi', '%'])),
});

/** A slide's words in a second language. The fields are those of the slide. */
const translation = z.object({
  language: z.enum(['en', 'ko']),
  name: text(MAX_NAME),
  text: z.optional(text(MAX_NOTES)),
  choices: z.optional(list(text(MAX_NAME), MAX_CHOICES)),
  why: z.optional(text(MAX_NOTES)),
  whyNot: z.optional(list(text(MAX_NOTES), MAX_CHOICES)),
});

export const ownBookmark = z
  .object({
    atUs: instant,
    /** The slide's title. */
    name: text(MAX_NAME),
    /** The body, in the Markdown of a lesson step. */
    text: z.optional(text(MAX_NOTES)),
    /** The images that the body shows, by name. */
    images: z.optional(z.record(key, z.string().check(meets(isSlideImage, 'unreadable')))),
    /** What the stage highlights, as in a lesson step. */
    show: z.optional(list(text(), 50)),
    ...stageView,
    /** The cluster of this slide and the following ones. Slides before the first `cluster` show the session's own. */
    cluster: z.optional(cluster),
    /** Changes a field of an object, as in a lesson step. */
    slider: z.optional(slider),
    /** Speaker notes, in Markdown. */
    notes: z.optional(text(MAX_NOTES)),
    selected: z.optional(target),
    /** Id of the panel that is open. */
    panel: z.optional(word),
    /** The playback speed from this moment, in virtual ms per real ms. If absent, time is paused. */
    tempo: z.optional(z.custom<number | 'auto'>(isTempo, { params: { code: 'between', limit: '0.01 … 10000' } })),
    story: z.optional(story),
    /** The ID of a message that is in transit at `atUs`, which the stage follows to its receiver. */
    message: z.optional(whole(0, Number.MAX_SAFE_INTEGER)),
    /** Answer choices, which make the title a question. The next key press reveals the correct one. */
    choices: z.optional(list(text(MAX_NAME), MAX_CHOICES)),
    /** Hides the stage until the next key press. */
    covered: z.optional(z.boolean()),
    /** Index of the right choice. */
    right: z.optional(z.number()),
    /** Explains the correct choice, in Markdown. It is shown with the answer. */
    why: z.optional(text(MAX_NOTES)),
    /** Explains each wrong choice to those who chose it, by index. It's empty for the correct one. */
    whyNot: z.optional(list(text(MAX_NOTES), MAX_CHOICES)),
    /** Makes the question a prediction with this ID. Its answer is shown by the slide that has the ID as `reveal`. */
    predict: z.optional(text(63)),
    reveal: z.optional(text(63)),
    /** The handout has these slides by default, or all if there are none. */
    handout: z.optional(z.boolean()),
    /** For the students of a class whose page is in this language. Editing the slide's words removes it. */
    translation: z.optional(translation),
  })
  .check(
    refused(({ choices = [], right = 0 }) => {
      const last = Math.max(0, choices.length - 1);
      if (Number.isInteger(right) && right >= 0 && right <= last) return undefined;
      return { at: ['right'], code: 'range', limit: `0–${last}` };
    }),
  );

/**
 * A moment that the user bookmarked. In display order, the bookmarks are the slides of a talk. Absent fields aren't
 * shown. The first release wrote only times and names, in time order.
 */
export type OwnBookmark = Taken<typeof ownBookmark>;
