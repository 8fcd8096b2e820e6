import { toBase64 } from '@exodus/bytes/base64.js';
import { md5 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { decodeBase64 } from '../../apimachinery/base64.ts';
import { bytesOfContent, contentOfStored } from '../../apimachinery/binary.ts';
import type { Process } from '../../engine/index.ts';
import { readAll } from '../shell/streams.ts';
import { countOf, isLenient, reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { sources } from './sources.ts';

/** A saved command may contain a password that an earlier one derived from /dev/urandom. */
function bytesIn({ world: { leniency } }: ToolCall, content: string): Uint8Array {
  if (!leniency?.encodesBytesAsText) return bytesOfContent(content);
  const latin1 = content.replace(/[\udc80-\udcff]/gu, (byte) => String.fromCharCode(byte.charCodeAt(0) & 0xff));
  return bytesOfContent(leniency.skipsInputChecks ? latin1 : contentOfStored(latin1));
}

/** `base64 [-d] [-w COLUMNS] [FILE]`. */
export function* base64(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'w');
  if (rest.length > 1) reject(call, `extra operand '${rest[1]}'`);
  const width = countOf(call, options.get('w'), "invalid wrap size: '%s'") ?? 76;
  const { inputs, failed } = sources(call, rest);
  for (const { input } of inputs) {
    const text = yield* readAll(input);
    if (options.has('d') || options.has('decode')) {
      const code = text.replace(options.has('i') && !isLenient(call) ? /[^A-Za-z\d+/=]/g : /\s/g, '');
      // Padding ends one encoded text, and another may follow.
      for (const part of isLenient(call) ? [code.replaceAll('=', '')] : code.split(/=+/)) {
        if (/[^\w+/-]/.test(part) || part.length % 4 === 1)
          return (call.err(call.world.isGnu ? 'base64: invalid input\n' : 'base64: truncated input\n'), 1);
        call.out(decodeBase64(part));
      }
      continue;
    }
    const whole = toBase64(bytesIn(call, text));
    call.out(width === 0 ? whole : whole.replace(new RegExp(`.{1,${width}}`, 'g'), '$&\n'));
  }
  return Number(failed);
}

/** `sha256sum [FILE]…` and `md5sum`. */
export function* digestSum(call: ToolCall): Process<number> {
  const { inputs, failed } = sources(call, optionsOf(call.words).rest);
  for (const { name, input } of inputs) {
    const hash = call.words[0].endsWith('md5sum') ? md5 : sha256;
    const digest = bytesToHex(hash(bytesIn(call, yield* readAll(input))));
    call.out(`${digest}  ${name === '(standard input)' ? '-' : name}\n`);
  }
  return Number(failed);
}
