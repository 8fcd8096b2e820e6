import { useEffect, useRef, useState } from 'react';
import { pageState, setPage } from '../../state/index.ts';
import { commandLines, useKeyBindings } from '../../ui/index.ts';
import { BlockView } from './Blocks.tsx';
import { DocumentView } from './DocumentView.tsx';
import { Fold } from './Fold.tsx';
import type { Action, Block, GuideDocument } from './model.ts';
import { useFit } from './useFit.ts';
import { targetIn } from './useFocus.ts';
import './fitted.css';

/**
 * A document whose steps the user works through, as in a lesson or a story. A step's controls stay in view: long code
 * folds, and on a phone the sheet grows until the user has acted.
 */
export function FittedDocument({ document }: { readonly document: GuideDocument }) {
  const { step, watching = false } = document;
  const root = useRef<HTMLElement>(null);
  const [actedIn, setActedIn] = useState<string>();
  if (actedIn !== undefined && actedIn !== step.id) setActedIn(undefined);
  const hasQuestion = step.blocks.some(({ kind }) => kind === 'question');
  useFit(root, document, !watching && (hasQuestion || actedIn === undefined));
  useEffect(() => (setPage({ isWatching: watching }), () => setPage({ isWatching: false })), [watching]);
  useEffect(() => {
    // This also closes the on-screen keyboard.
    if (step.isResult && root.current!.closest('.shell--phone .column--in-drawer')) targetIn(root.current!)?.focus();
  }, [step.isResult]);
  useKeyBindings('overlay', {
    Escape: ({ target }) =>
      commandLines.get(target!)?.input === '' && !pageState.getState().presenting && targetIn(root.current!)?.focus(),
  });
  const acting = (run: Action['run']) => run && ((): void => (setActedIn(step.id), run()));
  const fit = (block: Block): Block => {
    if (block.kind === 'actions')
      return { ...block, actions: block.actions.map((one) => (one.primary ? { ...one, run: acting(one.run) } : one)) };
    if (block.kind !== 'yaml' && block.kind !== 'command') return block;
    const code =
      block.kind === 'command'
        ? { ...block, ...(block.run && { run: acting(block.run)! }) }
        : { ...block, ...(block.action && { action: { ...block.action, run: acting(block.action.run) } }) };
    const content = (
      <Fold key={step.id} text={block.kind === 'command' ? block.line : block.text} onClick={focusAfterRun}>
        <BlockView block={code} />
      </Fold>
    );
    return { kind: 'figure', content };
  };
  return <DocumentView ref={root} document={{ ...document, step: { ...step, blocks: step.blocks.map(fit) } }} />;
}

/** Moves the focus from a Run button to what follows it, so that pressing Enter again doesn't repeat the command. */
function focusAfterRun({ target }: { readonly target: EventTarget }): void {
  const button = (target as Element).closest('.guide__command > .button');
  const controls = button
    ?.closest('.guide__document')
    ?.querySelectorAll<HTMLElement>('.guide__code > .button, input[data-focus]:enabled, .guide__next');
  if (controls) controls[[...controls].findIndex((control) => control === button) + 1]?.focus();
}
