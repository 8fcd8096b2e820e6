// The manual's parts around its pages. It uses no React, so that it loads none of the app.
import type { ManualPage } from './pages.ts';
import type { Result } from './search.ts';

/** An element with these properties and children. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

const linkTo = (id: string, text: string): HTMLAnchorElement => element('a', { href: `#${id}` }, text);

/** The page with its part above it, and a link to the following one. `appUrl` has no fragment. */
export function articleOf(page: ManualPage, following: ManualPage | undefined, appUrl: string): HTMLElement {
  const article = element('article', { innerHTML: page.html });
  for (const link of article.querySelectorAll<HTMLAnchorElement>('[data-app]'))
    Object.assign(link, { href: appUrl + link.dataset['app'], target: '_blank' });
  if (page.part) article.prepend(element('p', { className: 'eyebrow' }, page.part));
  if (following)
    article.append(element('div', { className: 'onward' }, linkTo(following.id, `Next: ${following.title}`)));
  return article;
}

/** Each part's heading and pages. The open page also lists its `headings`. */
export function contentsOf(
  pages: readonly ManualPage[],
  open: ManualPage | undefined,
  headings: readonly Element[],
): HTMLElement[] {
  const itemOf = (page: ManualPage): HTMLElement => {
    const link = linkTo(page.id, page.title);
    if (page !== open) return element('li', {}, link);
    link.setAttribute('aria-current', 'page');
    const sections = headings.map(({ id, textContent }) => element('li', {}, linkTo(id, textContent)));
    return element('li', {}, link, element('ul', {}, ...sections));
  };
  const parts = new Set(pages.map(({ part }) => part).filter(Boolean));
  return [...parts].flatMap((part) => [
    element('p', { className: 'eyebrow' }, part),
    element('ul', {}, ...pages.filter((page) => page.part === part).map(itemOf)),
  ]);
}

/** The search results. `onOpen` is called just before a result's link is followed. */
export function resultsOf(results: readonly Result[], onOpen: (result: Result) => void): HTMLElement {
  const itemOf = (result: Result): HTMLElement => {
    const { page, heading, excerpt } = result;
    const link = element('a', { href: `#${heading.id}`, onclick: () => onOpen(result) }, heading.textContent);
    const place = element('span', { className: 'soft' }, heading.id === page.id ? page.part : page.title);
    const words = excerpt.map((piece, at) => (at % 2 === 1 ? element('mark', {}, piece) : piece));
    return element('div', {}, element('b', {}, link), ' ', place, element('p', {}, ...words));
  };
  const advice = 'Try other words, in English. To ask about Kubernetes itself, open Learn in the simulator.';
  return element(
    'article',
    { className: 'manual__results' },
    element('h1', {}, results.length > 0 ? 'Search results' : 'Nothing in the manual matches'),
    ...(results.length > 0 ? results.map(itemOf) : [element('p', {}, advice)]),
  );
}
