// Writes dist/kubeglass.html, the whole page as one file. It takes the policy, the first picture and the licenses from
// the built page in dist/.
import { createHash } from 'node:crypto';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { SINGLE_FILE } from '../../src/app/ui/single-file.ts';
import { styleNonce } from '../../src/app/ui/style-nonce.ts';
import { dist } from '../fresh-build.mjs';
import { bundleScripts } from './scripts.ts';

const DAMAGED_STYLE =
  '.damaged{display:grid;gap:12px;max-width:36rem;margin:20vh auto;padding:24px}.damaged h1{font-size:1.5rem}';

const read = (name: string): string => readFileSync(join(dist, name), 'utf8');

/** In a script element, `</script` and `<!--` end the element or change how it is parsed. */
const escapeScript = (code: string): string => code.replace(/<(?=\/script|!--)/gi, '\\x3C');

const packed = (id: string, code: string): string =>
  `<script type="application/gzip" id="${id}">${gzipSync(code).toString('base64')}</script>`;

const { page, worker, first, unpack } = await bundleScripts();
const index = read('index.html');
const partOf = (pattern: RegExp): string => pattern.exec(index)![0];
const inline = [first, unpack].map(({ script }) => escapeScript(script));
const hashes = [...inline, page.script].map((code) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`);
const policy = partOf(/(?<=Content-Security-Policy" content=")[^"]+/)
  .replaceAll('&#39;', "'")
  .replace("script-src 'self'", `script-src ${hashes.join(' ')}`)
  .replace("font-src 'self'", 'font-src data:');

// The picture comes before the large scripts, so that it's shown while the browser still reads them.
const html = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<link rel="icon" href="data:image/svg+xml;base64,${btoa(read('favicon.svg'))}">
<title>Kubeglass</title>
<style nonce="${styleNonce}">${page.style}${DAMAGED_STYLE}</style>
<template id="damaged"><main class="damaged">
<h1>This file is incomplete or damaged</h1>
<p>Download or copy it again. Your saved work isn't affected.</p>
<p lang="ko">파일이 불완전하거나 손상되었습니다. 다시 내려받거나 복사하세요. 저장된 작업에는 영향이 없습니다.</p>
</main></template>
${inline.map((code) => `<script>${code}</script>`).join('\n')}
${partOf(/<link rel="expect"[^]*(?=<\/head>)/)}
</head>
<body>
<div id="root"></div>
${partOf(/<div id="first-picture">[^]*(?=<noscript>)/)}
<noscript>Kubeglass needs JavaScript.</noscript>
${packed('packed-worker', worker.script)}
${packed('packed-page', page.script)}
<script type="text/plain" id="licenses">${escapeScript(read('licences.txt'))}</script>
</body>
</html>
`;
// `npm start` takes the file as finished if it exists.
const draft = join(dist, `${SINGLE_FILE}.part`);
writeFileSync(draft, html);
renameSync(draft, join(dist, SINGLE_FILE));
