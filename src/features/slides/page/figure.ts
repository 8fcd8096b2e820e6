import { createStore } from 'zustand/vanilla';
import type { OwnBookmark } from '../../../protocol/index.ts';
import { translate, type Language } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { compact, type Block, type GuideDocument } from '../../../app/guide/document/model.ts';

/** One step of a lesson that a link shows by itself. It's a deck with a single slide. */
interface Figure {
  readonly slide: OwnBookmark;
  /** The lesson's title, and the URL fragment that opens all of it. */
  readonly title: string;
  readonly link: string;
  /** Whether the step has `compare: open`. */
  readonly opensComparison: boolean;
}

export const shownFigure = createStore<Figure | undefined>()(() => undefined);

/** The figure that this deck is, if it is one. */
export function figureShownBy([slide, ...others]: readonly OwnBookmark[]): Figure | undefined {
  const figure = shownFigure.getState();
  const isSame = slide?.atUs === figure?.slide.atUs && slide?.name === figure?.slide.name;
  return isSame && others.length === 0 ? figure : undefined;
}

/** If the deck is a figure, its document: the slide's `content`, without the controls of a deck. */
export function figureDocument(
  slides: readonly OwnBookmark[],
  { title, blocks }: { readonly title: GuideDocument['step']['title']; readonly blocks: readonly Block[] },
  language: Language,
): GuideDocument | undefined {
  const figure = figureShownBy(slides);
  if (!figure) return undefined;
  const t = translate('slides', language);
  const { deck } = store();
  const href = new URL(`?lang=${language}${figure.link}`, location.href).href;
  const ending = compact<Block>(
    !deck.state.getState().open && {
      kind: 'actions',
      actions: [{ label: t('figure.answer'), run: () => deck.open() }],
    },
    { kind: 'paragraph', text: [{ text: t('figure.whole'), href }] },
  );
  const step = { id: 'figure', title, blocks: [...blocks, ...ending] };
  return { source: 'slides', label: t('figure.label'), eyebrow: figure.title, step };
}
