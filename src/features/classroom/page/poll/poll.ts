// Anonymous polls, which a server without a class counts once the presenter has shown a question's QR code.
import { keep, kept, type Store } from '../../../../app/state/index.ts';
import { serverTag } from '../../../../app/ui/server-tags.ts';
import type { PollSolution } from '../../../../protocol/host/class.ts';
import { explanationOf, type SlideQuestion } from '../../../../protocol/teaching/slide-audience.ts';
import { inlineOf, plainText } from '../../../lesson/logic/index.ts';
import { pollOf } from '../../../slides/page/votes.ts';
import { pollIdOf, pollsOf, type SlidePolls } from '../../logic/polls.ts';
import { askServer } from '../server-request.ts';
import { randomId } from './answer.ts';
import { PresentedPolls } from './presented-polls.ts';

/** The IDs are also in the tab's storage, if there is any, so that they survive a reload. */
const ids = new Map<string, string>();
const keyOf = (question: SlideQuestion) => `kubeglass.poll.${pollIdOf(question)}` as const;
const idOf = (question: SlideQuestion): string | undefined => ids.get(keyOf(question)) ?? kept(keyOf(question), 'tab');

function solutionOf(question: SlideQuestion): PollSolution | undefined {
  const { right, choices } = question;
  if (right === undefined) return undefined;
  return { right, explanations: choices.map((_, index) => plainText(inlineOf(explanationOf(question, index) ?? ''))) };
}

const presented = new PresentedPolls({ request: askServer, idOf, solutionOf });

/** The polls of the slide that the page shows. */
export function shownPolls({ deck }: Store): SlidePolls {
  const { at, shown, open } = deck.state.getState();
  return pollsOf({ slides: deck.slides, at: shown ? at : -1, open });
}

/** Starts the current slide's poll. Resolves to its ID, or to undefined on a static host or for a read-only viewer. */
export async function beginPoll(asked: SlideQuestion): Promise<string | undefined> {
  if (serverTag('served') === undefined) return undefined;
  const id = idOf(asked) ?? randomId();
  ids.set(keyOf(asked), id);
  await presented.show({ asked, revealed: [] });
  if (!pollOf(asked)) return void ids.delete(keyOf(asked));
  keep(keyOf(asked), id, 'tab');
  return id;
}

/** Counts and reveals the polls that were begun, as their slides are shown. */
export function followPolls(store: Store): void {
  const update = (): void => void presented.show(shownPolls(store));
  store.deck.state.subscribe(update);
  update();
}
