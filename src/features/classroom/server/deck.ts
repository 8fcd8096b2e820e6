import { Hono } from 'hono';
import { parseDeckChange } from './requests.ts';
import type { DeckView, OwnBookmark } from '../../../protocol/index.ts';
import { pollIdOf, pollsOf } from '../logic/polls.ts';
import { isShareable } from '../logic/shareable.ts';
import { audienceSlide, cutAt, endOf } from '../../../protocol/teaching/slide-audience.ts';
import { problemText } from '../../../hosts/node/scenario.ts';
import { type Env, senderOf } from './member.ts';
import type { ClassState, ClassStore } from './state.ts';

/** The current slide's own cluster, without anything that happens after its moment. */
function audienceCluster({ slides, position }: ClassState): DeckView['cluster'] {
  const slide = slides[position.at];
  if (!slide || (slide.covered && !position.open)) return undefined;
  const whole = slides.slice(0, position.at + 1).findLast(({ cluster }) => cluster)?.cluster;
  if (!whole) return position.private ? 'withheld' : undefined;
  const cluster = cutAt(whole, slide.atUs);
  const playheadUs = endOf(slide);
  return isShareable(cluster) ? { ...cluster, playheadUs } : 'withheld';
}

/** The phase of the poll that the current slide asks, if it has been started. */
export function askedPhase({ slides, position, polls }: ClassState): DeckView['poll'] {
  const { asked } = pollsOf({ slides, ...position });
  const askedId = asked && pollIdOf(asked);
  const poll = polls.find(({ id }) => id === askedId);
  return poll && { closed: poll.closed, round: poll.round };
}

const NO_EXPLANATIONS = { why: undefined, whyNot: undefined };

/** The deck for the presenter or for the audience. A field of a slide stays hidden unless it's listed here. */
export function deckView(state: ClassState, isPresenter: boolean): DeckView {
  const { slides, position } = state;
  const current = audienceSlide(slides, position.at, position.open);
  const view = { ...position, count: slides.length, ...(current && { current }) };
  if (isPresenter) return { ...view, slides };
  const shown = slides.slice(0, position.at + 1).map((slide, at): OwnBookmark => {
    const { atUs, name, text, show, selected, panel, choices, covered, predict, reveal } = slide;
    const { right, why, whyNot } = [current?.question, current?.revealed].find((question) => question?.at === at) ?? {};
    const stage = { view: slide.view, subject: slide.subject, message: slide.message };
    const translation = slide.translation && { ...slide.translation, ...(right === undefined && NO_EXPLANATIONS) };
    const answer = { right, why, whyNot };
    return { atUs, name, text, show, selected, panel, choices, covered, predict, reveal, translation, ...answer, ...stage };
  });
  return { ...view, slides: shown, cluster: audienceCluster(state), poll: askedPhase(state) };
}

/** Replaces the deck with a session's slides, if it has any. */
export function adoptSlides(store: ClassStore, slides: readonly OwnBookmark[] = []): void {
  if (slides.length > 0) store.update({ slides, position: { at: -1, open: true } });
}

/** `GET /` returns the deck, and `PUT / {slides?, at?, open?, private?}` changes it. */
export function deckRoutes(store: ClassStore): Hono<Env> {
  const app = new Hono<Env>();
  app.get('/', (c) => c.json(deckView(store.state, senderOf(c).role === 'teacher')));
  app.put('/', async (c) => {
    const change = parseDeckChange(await c.req.json().catch(() => undefined));
    if (!change.ok) return c.json({ error: problemText(change.refusal) }, 400);
    const { position } = store.state;
    const { slides = store.state.slides, at = Math.min(position.at, slides.length - 1) } = change.value;
    if (at >= slides.length) return c.json({ error: `at: must be a number from -1 to ${slides.length - 1}` }, 400);
    // Another slide's answer is hidden until it is revealed explicitly.
    const { open = position.open && at === position.at && slides[at]?.name === store.state.slides[at]?.name } =
      change.value;
    const isPrivate = change.value.private ?? (change.value.at === undefined && position.private);
    store.update({ ...(change.value.slides && { slides }), position: { at, open, ...(isPrivate && { private: true }) } });
    return c.json({ at, open, count: slides.length });
  });
  return app;
}
