// The entry of kubeglass.html (see scripts/single-file.ts), which is both the page and its presenter window.
void (new URLSearchParams(location.search).has('notes') ? import('./notes.tsx') : import('./main.tsx'));
