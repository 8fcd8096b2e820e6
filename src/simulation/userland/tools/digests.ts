import type { Process } from '../../engine/index.ts';
import { decodeBase64Url } from '../../apimachinery/base64-url.ts';
import { sha256 } from '../../apimachinery/sha256.ts';
import { readAll } from '../shell/streams.ts';
import { countOf, isLenient, reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { md5 } from './md5.ts';
import { optionsOf } from './options.ts';
import { sources } from './sources.ts';
import { binaryString, bytesBase64 } from '../../apimachinery/binary.ts';
import { byteString } from '../../apimachinery/utf8.ts';

/** A saved command may contain a password that an earlier one derived from /dev/urandom. */
const bytesIn = ({ world }: ToolCall, content: string): string =>
  world.leniency?.skipsInputChecks ? byteString(content) : binaryString(content);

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
        const plain = decodeBase64Url(part.replace(/\+/g, '-').replace(/\//g, '_'));
        if (typeof plain !== 'string')
          return (call.err(call.world.isGnu ? 'base64: invalid input\n' : 'base64: truncated input\n'), 1);
        call.out(plain);
      }
      continue;
    }
    const whole = bytesBase64(bytesIn(call, text));
    call.out(width === 0 ? whole : whole.replace(new RegExp(`.{1,${width}}`, 'g'), '$&\n'));
  }
  return Number(failed);
}

/** `sha256sum [FILE]…` and `md5sum`. */
export function* digestSum(call: ToolCall): Process<number> {
  const { inputs, failed } = sources(call, optionsOf(call.words).rest);
  for (const { name, input } of inputs) {
    const bytes = bytesIn(call, yield* readAll(input));
    const digest = call.words[0].endsWith('md5sum')
      ? md5(bytes)
      : sha256(bytes)
          .map((byte) => byte.toString(16).padStart(2, '0'))
          .join('');
    call.out(`${digest}  ${name === '(standard input)' ? '-' : name}\n`);
  }
  return Number(failed);
}
