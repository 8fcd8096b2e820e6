import { RotateCcw } from 'lucide-react';
import { useRef, type CSSProperties, type RefObject } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { Button, Icon, IconButton, useKeyBindings, usePageClass } from '../../ui/index.ts';
import { BlockView } from './Blocks.tsx';
import { useBodyBounds } from './body-bounds.ts';
import { useHeadline } from './headline.ts';
import type { Action, Block, GuideDocument } from './model.ts';
import { QuestionForm } from './QuestionForm.tsx';
import { GlossaryContext, Text } from './Text.tsx';
import { focusTracking, useFocus } from './useFocus.ts';
import { useScroll } from './useScroll.ts';
import { useQuestion } from './useQuestion.ts';
import './guide.css';

interface DocumentViewProps {
  readonly document: GuideDocument;
  readonly ref?: RefObject<HTMLElement | null>;
}

/** Renders a source's document: a header, the current step, and Back and Next. */
export function DocumentView({ document, ref }: DocumentViewProps) {
  const { t } = useTexts('guide');
  const { source, label, notice, step, back, loading = false } = document;
  const ownRef = useRef<HTMLElement>(null);
  const root = ref ?? ownRef;
  const body = useRef<HTMLDivElement>(null);
  const teaches = source === 'lesson' || source === 'story';
  const { question, selected, select, action: next = document.next } = useQuestion(step);
  useGuideKeys({ ...document, next });
  useFocus(root, step.id, teaches && !loading);
  useScroll(
    body,
    step.id,
    teaches ? `${step.blocks.map(({ kind }) => kind).join()} ${question?.answer} ${question?.correct}` : '',
  );
  const render = (block: Block, index: number, blocks: readonly Block[]) =>
    block.kind === 'question' ? (
      <QuestionForm key={step.id} question={question!} selected={selected} onSelect={select} />
    ) : (
      <BlockView key={(block.kind === 'figure' && block.id) || keyOf(blocks, index)} block={block} />
    );
  const [spoken, controls] = splitAtControls(step.blocks);
  const isCaption = source === 'storm';
  useHeadline(root, isCaption ? step.id : undefined);
  useBodyBounds(body);
  usePageClass('loads-lesson', source === 'lesson' && loading === true);
  return (
    <section ref={root} className="guide__document" data-source={source} aria-label={label} {...focusTracking}>
      <Header document={document} />
      <div ref={body} className="guide__body" tabIndex={0}>
        <GlossaryContext value={teaches || isCaption}>
          <div className="guide__step">
            <div
              className="guide__text"
              aria-live="polite"
              {...(isCaption && { role: 'status', 'aria-label': t('caption') })}
            >
              {notice && <p className="card--well guide__notice">{notice}</p>}
              {step.title.length > 0 && (
                <h2 key={JSON.stringify(step.title)} className="guide__title">
                  <Text text={step.title} />
                </h2>
              )}
              {spoken.map(render)}
            </div>
            {controls.map(render)}
          </div>
        </GlossaryContext>
      </div>
      {back && <FooterButton action={back} side="back" />}
      {next && <FooterButton action={next} side="next" />}
    </section>
  );
}

/** Numbers each kind separately, so that a block that arrives late doesn't replace a button during a click. */
const keyOf = (blocks: readonly Block[], index: number): string =>
  `${blocks[index]!.kind} ${blocks.slice(0, index).filter(({ kind }) => kind === blocks[index]!.kind).length}`;

const SPOKEN: readonly Block['kind'][] = ['paragraph', 'hint', 'verdict', 'list', 'heading', 'table'];

/** Screen readers announce a step's title and the text that directly follows it. */
function splitAtControls(blocks: readonly Block[]): [readonly Block[], readonly Block[]] {
  const index = blocks.findIndex(({ kind }) => !SPOKEN.includes(kind));
  return index < 0 ? [blocks, []] : [blocks.slice(0, index), blocks.slice(index)];
}

/**
 * Page Up and Page Down, which clickers send, always step through the document. A story also takes the arrow keys and
 * Escape. Elsewhere the stage needs those, so the guide only gets the arrow keys that nothing else handles.
 */
function useGuideKeys({ source, back, next, leave }: GuideDocument): void {
  const press = (action: Action | undefined) => back && (() => void action?.run?.());
  const arrows = { ArrowLeft: press(back), ArrowRight: press(next) };
  useKeyBindings('guide', {
    PageUp: press(back),
    PageDown: press(next),
    ...(source === 'story' && { ...arrows, Escape: () => void leave?.run?.() }),
  });
  useKeyBindings('page', arrows);
}

function Header({ document: { eyebrow, progress, restart, leave } }: { readonly document: GuideDocument }) {
  return (
    <>
      <p className="guide__eyebrow">
        <span title={eyebrow}>{eyebrow}</span>
        {progress && <span className="guide__count">{progress.label}</span>}
      </p>
      <div className="guide__tools">
        {restart && (
          <IconButton label={restart.label} onClick={() => restart.run?.()}>
            <RotateCcw className="icon" size={16} aria-hidden="true" />
          </IconButton>
        )}
        {leave && (
          <IconButton label={leave.label} onClick={() => leave.run?.()}>
            <Icon name="close" />
          </IconButton>
        )}
      </div>
      {progress && (
        <div className="guide__progress" style={{ '--steps': progress.total } as CSSProperties} aria-hidden="true">
          <i style={{ scale: `${progress.current / progress.total} 1` }} />
        </div>
      )}
    </>
  );
}

/** Uses `aria-disabled` so that the button keeps the focus while it is unavailable. */
function FooterButton({ action, side }: { readonly action: Action; readonly side: 'back' | 'next' }) {
  const { label, run, description, primary = true } = action;
  return (
    <Button
      look={side === 'next' && run && primary ? 'primary' : 'plain'}
      className={`guide__${side}`}
      aria-disabled={!run}
      tabIndex={side === 'back' && !run ? -1 : undefined}
      title={description}
      onClick={() => run?.()}
    >
      {label}
    </Button>
  );
}
