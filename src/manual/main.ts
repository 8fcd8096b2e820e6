// The manual: manual.html, or the single file with `?manual`. Its fragment is `PAGE`, `PAGE/ANCHOR` or `search=TEXT`.
// It imports nothing that the app starts with, because that would bring the app's code and styles along.
import styles from './manual.css?inline';
import type { Manual } from './pages.ts';
import { followPlaces, moveTo } from './places.ts';
import { resultsOf } from './results.ts';
import { createManualSearch } from './search.ts';

const { frame, pages } = Object.values(
  import.meta.glob<Manual>('../../docs/README.md', { query: '?manual', import: 'default', eager: true }),
)[0]!;

const parameters = new URLSearchParams(location.search);
const systemTheme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
document.documentElement.dataset['theme'] = parameters.get('theme') ?? systemTheme;
// The single file has the app's styles, which would restyle the manual.
document.querySelector('style')?.remove();
document.adoptedStyleSheets = [new CSSStyleSheet()];
document.adoptedStyleSheets[0]!.replaceSync(styles);
document.body.innerHTML = frame;
const main = document.querySelector('main')!;
const field = document.querySelector('input')!;
const contents = document.querySelector('details')!;

const isSingleFile = parameters.has('manual');
// A host may need the rest of the query to find the single file.
for (const name of ['manual', 'theme']) parameters.delete(name);
const articles = new Map(
  pages.map((page) => [page, Object.assign(document.createElement('article'), { innerHTML: page.html })]),
);
for (const parent of [document.body, ...articles.values()])
  for (const link of parent.querySelectorAll<HTMLAnchorElement>('[data-app]'))
    link.href = (isSingleFile ? `${location.pathname}?${parameters}` : './') + link.dataset['app'];

let search: ReturnType<typeof createManualSearch> | undefined;
/** The fragment of the place that was opened last, to which an empty search returns. */
let place = '';
/** The passage of the search result that is being opened. */
let found: Element | undefined;
/** In a narrow window, manual.css puts the contents above the page, where they are folded. */
const narrow = matchMedia('(max-width: 899px)');

/** Shows the results for the search field's text, or else the page of `place`. An unknown page shows the contents. */
function render(): void {
  const openPage = pages.find(({ id }) => id === place.split('/')[0]) ?? pages[0]!;
  contents.open = !narrow.matches;
  contents.querySelector('[aria-current]')?.removeAttribute('aria-current');
  const query = field.value.trim();
  document.title = `${query || openPage.title} | Kubeglass`;
  const results = query ? (search ??= createManualSearch(articles))(query) : [];
  document.querySelector('output')!.value = query && `Results: ${results.length}`;
  if (query) return main.replaceChildren(...resultsOf(results, ({ block }) => (found = block)));
  main.replaceChildren(articles.get(openPage)!);
  const link = contents.querySelector(`[href="#${openPage.id}"]`);
  link?.setAttribute('aria-current', 'page');
  link?.parentElement!.scrollIntoView({ block: 'nearest' });
}

/** Shows what the URL names, at the scroll position `top` if there is one. An unknown heading opens its page. */
function followUrl(top: number | undefined): void {
  const fragment = location.hash.slice(1);
  field.value = new URLSearchParams(fragment).get('search') ?? '';
  if (!field.value) place = fragment;
  render();
  if (top !== undefined) return scrollTo({ top });
  const heading = document.getElementById(fragment) ?? main.querySelector('h1')!;
  heading.focus({ preventScroll: true });
  heading.scrollIntoView();
  main.querySelector('.manual__found')?.classList.remove('manual__found');
  found?.classList.add('manual__found');
  if (found && found.getBoundingClientRect().bottom > innerHeight) found.scrollIntoView({ block: 'center' });
  found = undefined;
}

field.addEventListener('input', () => {
  // The whole search is one entry in the history.
  const method = location.hash.startsWith('#search=') ? 'replaceState' : 'pushState';
  const top = moveTo(field.value ? `#search=${encodeURIComponent(field.value)}` : `#${place}`, method);
  render();
  scrollTo({ top: field.value ? 0 : (top ?? 0) });
});
addEventListener('keydown', (event) => {
  const first = event.target === field && field.value && !event.isComposing ? main.querySelector('a') : null;
  if (first && event.key === 'Enter') first.click();
  else if (first && event.key === 'ArrowDown') first.focus();
  else if (event.key === '/' && event.target !== field) field.focus();
  else return;
  event.preventDefault();
});
main.addEventListener('click', ({ target }) => {
  if (target instanceof HTMLImageElement && document.fullscreenEnabled)
    void (document.fullscreenElement ? document.exitFullscreen() : target.requestFullscreen());
});
narrow.addEventListener('change', () => (contents.open = !narrow.matches));
followPlaces(followUrl);
