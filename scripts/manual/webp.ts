import encode, { init } from '@jsquash/webp/encode.js';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { PNG } from 'pngjs';

const CACHE = join(import.meta.dirname, '..', '..', 'node_modules', '.cache', 'kubeglass', 'manual');
/** Small colored text stays sharp with these. */
const OPTIONS = { quality: 80, use_sharp_yuv: 1 };

/**
 * Converts a PNG file to WebP, and returns the path of the cached result. A screenshot then has about a third of its
 * size, which matters in the package and in the single file.
 */
export async function webpOf(path: string): Promise<string> {
  const png = readFileSync(path);
  const hash = createHash('sha256').update(png).update(JSON.stringify(OPTIONS)).digest('hex').slice(0, 16);
  const cached = join(CACHE, hash, `${basename(path, '.png')}.webp`);
  if (existsSync(cached)) return cached;
  // The encoder would fetch this file, which Node.js can't do for a file: URL.
  const wasm = createRequire(import.meta.url).resolve('@jsquash/webp/codec/enc/webp_enc_simd.wasm');
  await init({ wasmBinary: new Uint8Array(readFileSync(wasm)).buffer });
  const { data, width, height } = PNG.sync.read(png);
  const webp = await encode({ data: new Uint8ClampedArray(data), width, height, colorSpace: 'srgb' }, OPTIONS);
  mkdirSync(dirname(cached), { recursive: true });
  writeFileSync(cached, new Uint8Array(webp));
  return cached;
}
