import { toBase64 } from '@exodus/bytes/base64.js';
import interUrl from '../../ui/fonts/inter-full.woff2?url';
import monoUrl from '../../ui/fonts/jetbrains-mono-full.woff2?url';
import { styleNonce } from '../../ui/style-nonce.ts';

/** The single file has the data already, and may not fetch it. */
async function dataUrlOf(url: string): Promise<string> {
  if (url.startsWith('data:')) return url;
  const bytes = new Uint8Array(await (await fetch(url)).arrayBuffer());
  return `data:font/woff2;base64,${toBase64(bytes)}`;
}

const faceOf = async (family: string, url: string): Promise<string> =>
  `@font-face{font-family:'${family}';font-weight:400 700;src:url(${await dataUrlOf(url)})}`;

let faces = '';

/** Puts the page's typefaces into an SVG, which can't load files when it's shown as an image. */
export async function withTypefaces(svg: string): Promise<string> {
  // If they can't be fetched, the picture is still worth having in other fonts.
  faces ||= (await Promise.all([faceOf('Inter', interUrl), faceOf('JetBrains Mono', monoUrl)]).catch(() => [])).join(
    '',
  );
  return svg.replace('<defs>', `<defs><style nonce="${styleNonce}">${faces}</style>`);
}
