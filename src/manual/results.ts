import type { Result } from './search.ts';

function element(tag: string, properties: object, ...children: readonly (Node | string)[]): HTMLElement {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

const ADVICE = 'Try other words, in English. To ask about Kubernetes itself, open Learn in the simulator.';

/** The page of search results. `onOpen` is called just before a result's link is followed. */
export function resultsOf(results: readonly Result[], onOpen: (result: Result) => void): HTMLElement[] {
  if (!results[0]) return [element('h1', {}, 'Nothing in the manual matches'), element('p', {}, ADVICE)];
  const itemOf = (result: Result): HTMLElement => {
    const { page, heading, excerpt } = result;
    const link = element('a', { href: `#${heading.id}`, onclick: () => onOpen(result) }, heading.textContent);
    const place = element('span', { className: 'soft' }, heading.id === page.id ? page.part : page.title);
    const words = excerpt.map((piece, at) => (at % 2 === 1 ? element('mark', {}, piece) : piece));
    return element('div', {}, element('b', {}, link), ' ', place, element('p', {}, ...words));
  };
  const title = results[0].isGuess ? 'Results for similar words' : 'Search results';
  return [element('h1', {}, title), ...results.map(itemOf)];
}
