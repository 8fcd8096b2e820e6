import { useRef } from 'react';
import { actionOf, type CodeBlock } from '../../lesson/logic/index.ts';
import { audienceSlide, type SlideQuestion } from '../../../protocol/teaching/slide-audience.ts';
import { DocumentView } from '../../../app/guide/document/DocumentView.tsx';
import { type Block, compact, type GuideDocument, letterOf } from '../../../app/guide/document/model.ts';
import { useFit } from '../../../app/guide/document/useFit.ts';
import { editManifest, performVisibly } from '../../lesson/page/index.ts';
import { slideContent } from '../../slides/page/blocks.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { showSharedForNow } from './state.ts';
import { useHiddenCountdowns } from '../../slides/page/useHiddenCountdowns.ts';
import { pollIdOf, pollsOf } from '../logic/polls.ts';
import { useClassView, useDeckView } from './use-server.ts';
import { usePollView } from './poll/usePollView.ts';
import { Vote } from './Vote.tsx';
import '../../slides/page/deck.css';
import './classroom.css';

/** A student's Run or Apply button acts in their own namespace. */
function press(block: CodeBlock): void {
  const action = actionOf(block);
  showSharedForNow();
  if (action === undefined) editManifest(block.text);
  else performVisibly(store(), action);
}

/** The slide that the teacher is presenting, with its poll. */
export function FollowedSlide() {
  const { t } = useTexts('classroom');
  const { t: tGuide } = useTexts('guide');
  const language = useLanguage();
  const view = useClassView();
  const { slides = [], at = -1, open = true, count = 0, current, cluster, poll: phase } = useDeckView() ?? {};
  useHiddenCountdowns(slides, at);
  const slide = audienceSlide(slides, at, open);
  const { asked } = pollsOf({ slides, at, open });
  const { closed = false, round } = phase ?? {};
  const student = view?.role === 'student' ? view.student.id : undefined;
  const idOf = (question: SlideQuestion | undefined) =>
    view && question && question.choices.length > 1 ? pollIdOf(question) : undefined;
  const version = [at, open, closed, round, student].join();
  const [votes, revealedVotes] = [
    usePollView(idOf(slide?.question), version),
    usePollView(idOf(slide?.revealed), version),
  ];
  if (!slide) return null;
  // A student's commands run in the shared cluster, which lacks the objects of a slide's own. A cover hides which it is.
  const isAboutShared = cluster === undefined && (open || !slides[at]?.covered);
  // Polls go by the teacher's wording, so only what is shown is translated.
  const translated = slides.map((one) =>
    one.translation?.language === language ? { ...one, ...one.translation } : one,
  );
  const own = audienceSlide(translated, at, open)!;
  const content = slideContent({ ...own, images: current?.images }, language, {
    votes: asked && !closed ? undefined : votes,
    revealedVotes,
    ...(student && isAboutShared && { run: press }),
  });
  const choice = votes?.round === round ? votes?.choice : undefined;
  const body = content.blocks.flatMap((block): Block[] => {
    if (block.kind !== 'question' || !student || !asked || closed) return [block];
    const [poll, { choices }] = [pollIdOf(asked), own.question!];
    const vote = <Vote poll={poll} round={round ?? 1} student={student} choices={choices} counted={choice} />;
    return [{ kind: 'figure', id: `${poll} ${round}`, content: vote }];
  });
  const closedText = choice === undefined ? t('poll.closed') : t('poll.closedWith', { letter: letterOf(choice) });
  const blocks = compact<Block>(
    (closed || round === 2) && { kind: 'hint', text: closed ? closedText : t('poll.second') },
    ...body,
  );
  const progress = { current: at + 1, total: count, label: tGuide('progress', { current: at + 1, total: count }) };
  const step = { id: version, title: content.title, blocks };
  return (
    <Sheet
      isVoting={student !== undefined && asked !== undefined}
      document={{ source: 'slides', label: t('slide'), eyebrow: t('slide'), progress, step }}
    />
  );
}

/** On a phone, the guide grows to show every choice of a vote. */
function Sheet({ document, isVoting }: { readonly document: GuideDocument; readonly isVoting: boolean }) {
  const root = useRef<HTMLElement>(null);
  useFit(root, document, isVoting);
  return <DocumentView ref={root} document={document} />;
}
