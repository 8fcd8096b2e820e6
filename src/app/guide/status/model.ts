import type { ListedStep } from '../../kit/steps/steps.ts';
import type { Action, Block } from '../document/model.ts';

/** At most two sentences. `firstSentences` makes them from any text. */
export type Sentences = readonly [string?, string?];

export interface StepList {
  /** The ID of the action. */
  readonly action: number;
  readonly steps: readonly ListedStep[];
  /** Whether more steps may follow. The latest one is then marked. */
  readonly isGrowing: boolean;
  /** What has to be read first, such as a container's last log line. */
  readonly lead?: readonly Block[] | undefined;
}

/** Entries of the ⋯ menu that belong together. `isFolded` puts them in a submenu. */
export interface MenuGroup {
  readonly label?: string;
  readonly actions: readonly Action[];
  readonly isFolded?: boolean;
}

export interface Footer {
  /** Its `description` is shown above it. */
  readonly primary?: Action | undefined;
  readonly quiet?: Action | undefined;
  readonly more?: readonly MenuGroup[];
  /** How many problems are only under ⋯, and whether one may be why requests fail. */
  readonly sign?: { readonly count: number; readonly isUrgent: boolean } | undefined;
}

/** The footer of an opening, which has nothing to put under ⋯. Its action directly follows the text that asks for it. */
export interface OpeningFooter {
  readonly primary?: Action | undefined;
  readonly links: readonly [Action | undefined, Action | undefined];
}

/** The five parts of every status in free play. All text is translated. */
export interface StatusDocument {
  /** The accessible name of the region. */
  readonly label: string;
  /** Changes when there is news: another action, or its result. */
  readonly id: string;
  /** What the user did, with its command. */
  readonly cause: { readonly text: string; readonly command?: string | undefined };
  readonly headline: string;
  readonly sentences: Sentences;
  /** The steps, or one notice or offer in their place. Only this part scrolls. */
  readonly body?: StepList | { readonly notice: readonly Block[] } | undefined;
  readonly footer: Footer | OpeningFooter;
}

/** A sentence doesn't end inside `code`. */
const SENTENCE = /(?:`[^`]*`|.)+?(?:[.!?](?:\*\*)?(?=\s|$)|$)/gsu;

type Texts = readonly (string | false | undefined)[];

/** The sentences of the texts that are there, in their order. */
export const sentencesIn = (...texts: Texts): string[] =>
  texts.flatMap((text) => (text ? text.trim().match(SENTENCE) : undefined) ?? []).map((one) => one.trim());

export const firstSentences = (...texts: Texts): Sentences => sentencesIn(...texts).slice(0, 2) as [string?, string?];
