// The manual: manual.html, or the single file with `?manual`. Its fragment is `PAGE`, `PAGE/ANCHOR` or `search=TEXT`.
// It imports nothing that the app starts with, because that would bring the app's code and styles along.
import styles from './manual.css?inline';
import { articleOf, contentsOf, element, resultsOf } from './markup.ts';
import type { ManualPage } from './pages.ts';
import { createManualSearch } from './search.ts';

const SEARCH = 'search=';

const pages = Object.values(
  import.meta.glob<ManualPage[]>('../../docs/README.md', { query: '?manual', import: 'default', eager: true }),
).flat();

const parameters = new URLSearchParams(location.search);
const systemTheme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
document.documentElement.dataset['theme'] = parameters.get('theme') ?? systemTheme;
// The single file has the app's styles, which would restyle the manual.
document.querySelector('style')?.remove();
const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets = [sheet];

const isSingleFile = parameters.has('manual');
// A host may need the rest of the query to find the single file.
for (const name of ['manual', 'theme']) parameters.delete(name);
const appUrl = isSingleFile ? `${location.pathname}?${parameters}` : './';

const articles = new Map(pages.map((page, at) => [page, articleOf(page, pages[at + 1], appUrl)]));
let search: ReturnType<typeof createManualSearch> | undefined;
/** The passage of the search result that is being opened. */
let found: Element | undefined;

const field = element('input', { type: 'search', placeholder: 'Search the manual' });
const status = element('div', { className: 'unseen' });
const contents = element('div', {});
const fold = element('details', {}, element('summary', {}, 'Contents'), contents);
const main = element('main', {});
field.setAttribute('aria-label', field.placeholder);
status.setAttribute('role', 'status');
document.body.replaceChildren(
  element(
    'nav',
    {},
    element('a', { href: '#contents' }, 'Kubeglass manual'),
    element('a', { href: appUrl, target: '_blank' }, 'Simulator'),
  ),
  element('div', { className: 'manual' }, element('aside', {}, field, status, fold), main),
);

/** In a narrow window, manual.css puts the contents above the page, where they are folded. */
const narrow = matchMedia('(max-width: 899px)');
const refold = (): void => void (fold.open = !narrow.matches);

function showResults(query: string): void {
  search ??= createManualSearch(articles);
  const results = search(query);
  main.replaceChildren(resultsOf(results, ({ block }) => (found = block)));
  contents.replaceChildren(...contentsOf(pages, undefined, []));
  status.textContent = `Results: ${results.length}`;
  document.title = `${query} | Kubeglass manual`;
}

/** An unknown page opens the contents, and an unknown heading the top of its page. */
function showPage(fragment: string): void {
  const page = pages.find(({ id }) => id === fragment.split('/')[0]) ?? pages[0]!;
  const article = articles.get(page)!;
  if (article.isConnected) return;
  main.replaceChildren(article);
  contents.replaceChildren(...contentsOf(pages, page, [...article.querySelectorAll('h2')]));
  contents.querySelector('[aria-current]')?.parentElement!.scrollIntoView({ block: 'nearest' });
  document.title = page.part ? `${page.title} | Kubeglass manual` : page.title;
}

/** Scrolls to a heading and moves the focus there. A search result that would be out of sight is centered instead. */
function goTo(id: string): void {
  const heading = document.getElementById(id) ?? main.querySelector('h1')!;
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
  heading.scrollIntoView();
  main.querySelector('.manual__found')?.classList.remove('manual__found');
  found?.classList.add('manual__found');
  if (found && found.getBoundingClientRect().bottom > innerHeight) found.scrollIntoView({ block: 'center' });
  found = undefined;
}

function followUrl(): void {
  const fragment = location.hash.slice(1);
  field.value = new URLSearchParams(fragment).get('search') ?? '';
  refold();
  if (field.value) showResults(field.value);
  else showPage(fragment);
  // An entry with a state has been visited, and the browser restores its scroll position.
  if (history.state) return;
  history.replaceState({}, '');
  goTo(fragment);
}

field.addEventListener('input', () => {
  const isSearching = location.hash.startsWith(`#${SEARCH}`);
  // The whole search is one entry in the history, and an empty field shows the page that it began on.
  const pageId = (history.state as { pageId?: string }).pageId ?? location.hash.slice(1);
  history[isSearching ? 'replaceState' : 'pushState']({ pageId }, '', `#${SEARCH}${encodeURIComponent(field.value)}`);
  if (field.value.trim()) showResults(field.value);
  else showPage(pageId);
  refold();
  scrollTo(0, 0);
});
field.addEventListener('keydown', ({ key, isComposing }) => {
  if (key === 'Enter' && !isComposing) main.querySelector<HTMLElement>('.manual__results a')?.click();
});
narrow.addEventListener('change', refold);
addEventListener('popstate', followUrl);
followUrl();
