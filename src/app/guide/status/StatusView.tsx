import { useRef, useState } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { BlockView } from '../document/Blocks.tsx';
import { useBodyBounds } from '../document/body-bounds.ts';
import type { Block } from '../document/model.ts';
import { CommandLine } from '../document/CommandLine.tsx';
import { useHeadline } from '../document/headline.ts';
import { GlossaryContext, Text, useGlossary } from '../document/Text.tsx';
import { focusTracking, useFocus } from '../document/useFocus.ts';
import { Steps } from './steps/Steps.tsx';
import type { StatusDocument } from './model.ts';
import { StatusFooter } from './StatusFooter.tsx';
import { useGlide } from './useGlide.ts';
import '../document/guide.css';
import './status.css';

/** Renders the five parts of a status. */
export function StatusView({ document }: { readonly document: StatusDocument }) {
  const { t } = useTexts('guide');
  const { label, id, cause, headline, sentences, body, footer } = document;
  const [root, main] = [useRef<HTMLElement>(null), useRef<HTMLDivElement>(null)];
  // The glossary isn't needed for the first screen, unless the user points at the text.
  const [isHovered, setHovered] = useState(false);
  const hasTerms = useGlossary(isHovered || body !== undefined);
  const bodyKey = body && ('steps' in body ? body.action : id);
  useFocus(root, id, false);
  useHeadline(root, id);
  useBodyBounds(main);
  useGlide(main, [bodyKey, cause.text, cause.command, headline, ...sentences].join());
  return (
    <section ref={root} className="guide__document status" aria-label={label} {...focusTracking}>
      <div ref={main} className="guide__body" tabIndex={0} onPointerEnter={() => setHovered(true)}>
        <div className="status__cause">
          <p>{cause.text}</p>
          {cause.command && <CommandLine line={cause.command} />}
        </div>
        <div className="guide__text" role="status" aria-live="polite" aria-label={t('caption')}>
          {headline && (
            <h2 key={headline} className="guide__title">
              <Text text={headline} />
            </h2>
          )}
          {sentences[0] && (
            <p className="guide__paragraph">
              <GlossaryContext value={hasTerms && 'steps'}>
                <span>
                  <Text text={sentences[0]} />
                </span>{' '}
                <Text text={sentences[1] ?? ''} />
              </GlossaryContext>
            </p>
          )}
        </div>
        {body && 'steps' in body && body.lead && <div className="status__lead">{viewsOf(body.lead)}</div>}
        {body && <Body key={bodyKey} body={body} />}
      </div>
      <StatusFooter footer={footer} />
    </section>
  );
}

const viewsOf = (blocks: readonly Block[] = []) =>
  blocks.map((block, index) => block.kind !== 'question' && <BlockView key={index} block={block} />);

function Body({ body }: { readonly body: NonNullable<StatusDocument['body']> }) {
  return (
    <div className="status__place">
      <div className="status__body" tabIndex={'steps' in body ? undefined : 0}>
        {'steps' in body ? <Steps {...body} /> : viewsOf(body.notice)}
      </div>
    </div>
  );
}
