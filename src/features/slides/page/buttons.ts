import { actionOf, type CodeBlock } from '../../lesson/logic/index.ts';
import { blocksOf } from '../logic/markdown.ts';
import type { OwnBookmark } from '../../../protocol/index.ts';
import type { Store } from '../../../app/state/index.ts';
import { editManifest, performVisibly } from '../../lesson/page/index.ts';

/** The slide's code blocks that have a Run or Apply button. */
export const commandsOn = ({ text = '' }: OwnBookmark): CodeBlock[] =>
  blocksOf(text).filter((block): block is CodeBlock => block.kind === 'code' && actionOf(block) !== undefined);

/** Presses a button on the current slide. A command runs live, in a branch that starts at the moment on the stage. */
export async function pressButton(store: Store, block: CodeBlock): Promise<void> {
  const { deck, branches } = store;
  const action = actionOf(block);
  if (action === undefined) return editManifest(block.text);
  const { at, live = false, ran = 0 } = deck.state.getState();
  deck.state.setState({
    live: true,
    ran: commandsOn(deck.slides[at]!).findIndex(({ line }) => line === block.line) + 1,
  });
  store.replay.pause();
  const done = (): void => {
    // The player starts the clock once the command is given. Until then, time would race past the slide's moment.
    if (store.session.isServed) store.runInNewBranch();
    else store.clock({ type: 'pause' });
    performVisibly(store, action);
  };
  const restore = (): void => deck.state.setState({ live, ran });
  await branches.forkHere().ended({ done, canceled: restore, failed: restore });
}

/** Presses the slide's Run or Apply button at `index`. Resolves to false if there is none. */
export async function pressNth(store: Store, slide: OwnBookmark, index: number): Promise<boolean> {
  const block = commandsOn(slide)[index];
  if (block) await pressButton(store, block);
  return block !== undefined;
}
