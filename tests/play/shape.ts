// Every status has the same few parts, and its ⋯ menu never hides why requests fail.
import { moreButton } from '../harness/app/offers.ts';
import type { statusOf } from '../harness/status.ts';
import { Finding } from './finding.ts';
import { plain } from './texts.ts';

export type Status = Awaited<ReturnType<typeof statusOf>>;

const RULE = 'A status keeps its shape';

const itemsOf = (status: Status | undefined) => status?.footer.more?.flatMap(({ actions }) => actions) ?? [];

/** What the ⋯ menu says when it's opened. */
export const menuTextOf = (status: Status | undefined): string =>
  itemsOf(status)
    .flatMap(({ label, description = '' }) => [plain(label), plain(description)])
    .join('\n');

/** A sentence doesn't end inside code. */
function sentenceCount(paragraph: Element): number {
  const copy = paragraph.cloneNode(true) as Element;
  for (const code of copy.querySelectorAll('code')) code.replaceWith('code');
  return plain(copy.textContent).split(/[.!?] /).length;
}

/** The buttons that look primary. jsdom has no CSS, so this repeats how `status.css` makes the body's give way. */
function primaryButtons(): Element[] {
  const parts = ['.status__footer', '.status__body > *'].flatMap((part) => [...document.querySelectorAll(part)]);
  return parts.map((part) => [...part.querySelectorAll('.button--primary')]).find(({ length }) => length > 0) ?? [];
}

/** `status` is the one on the screen. It's undefined for the experiments and the roles, which have the same parts. */
export function checkShape(status: Status | undefined): void {
  const paragraphs = [...document.querySelectorAll('.status .guide__text p')];
  if (paragraphs.reduce((sum, one) => sum + sentenceCount(one), 0) > 2)
    throw new Finding(RULE, `more than two sentences: "${paragraphs.map((one) => one.textContent).join(' ')}"`);
  const primaries = primaryButtons().map((one) => one.textContent);
  if (primaries.length > 1) throw new Finding(RULE, `more than one primary button: ${primaries.join(', ')}`);
  const failing = status?.status.otherProblems.find(
    ({ failsRequests, summary }) => failsRequests && itemsOf(status).some(({ label }) => label === summary),
  );
  if (failing && !moreButton()?.matches('.tone--bad, .tone--wait'))
    throw new Finding(RULE, `⋯ has no sign for "${failing.summary}"`);
}
