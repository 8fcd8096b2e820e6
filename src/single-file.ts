// The entry of kubeglass.html (see scripts/single-file), which is the page, its presenter window and its manual.
const parameters = new URLSearchParams(location.search);
if (parameters.has('manual')) void import('./manual/main.ts');
else void (parameters.has('notes') ? import('./notes.tsx') : import('./main.tsx'));
