import type { Range } from '../../../../yaml/index.ts';
import type { Mistake } from './mistakes.ts';

const FIELD_ERROR =
  /(\w+)(?:\[[^\]]*\])*: (Required value|Unsupported value|Invalid value|Forbidden|Not found|Duplicate value)(?:: (.*))?/;
const MAX_LENGTH = 240;

/** The cause is at the end of an error. */
const ending = (text: string): string =>
  text.length > MAX_LENGTH ? `…${text.slice(-MAX_LENGTH).replace(/^\S*/, '')}` : text;

/** The first entry under `data` whose value isn't base64. The API server's error doesn't name it. */
const NOT_BASE64 =
  /(?<=^data:.*\n(?: .*\n)*? +)[^\s#:]+: (?! *["']?(?:[\w+/]{4})*(?:[\w+/]{2}==|[\w+/]{3}=)?["']? *$).+/m;

/** Shortens an error from kubectl or the API server to its field and cause, without the Go values that it quotes. */
export function refusalOf({ message, from, to }: Range & { readonly message: string }, text = ''): Mistake {
  if (message.includes('illegal base64 data')) {
    const entry = NOT_BASE64.exec(text);
    return {
      from,
      to,
      ...(entry && { from: entry.index, to: entry.index + entry[0].length }),
      reason: 'base64',
      params: {},
    };
  }
  const [, kind] = /no kind "(\w+)" is registered/.exec(message) ?? [];
  if (kind) return { from, to, reason: 'kind', params: { name: kind } };
  const [, name, type, rest = ''] = FIELD_ERROR.exec(message) ?? [];
  if (name === undefined) {
    const last =
      message
        .trim()
        .split('\n')
        .findLast((line) => /error|no matches/i.test(line)) ?? message;
    return { from, to, reason: 'refused', params: { detail: ending(last.replace(/^.*"STDIN": |^error: /, '')) } };
  }
  const said = (reason: Mistake['reason'], detail = ''): Mistake => ({ from, to, reason, params: { name, detail } });
  if (/\bimmutable\b/.test(rest)) return said('immutable');
  if (type === 'Required value' && rest === '') return said('required');
  if (type === 'Unsupported value' && rest.includes('supported values: '))
    return said('unsupported', rest.replace(/.*supported values: ("", )?/, '').replaceAll('"', '`'));
  const cause = type === 'Invalid value' ? rest.replace(/^(?:[^"].*[}\])]|".*?"|\S+): /, '') : rest;
  const isBare = type === 'Not found' || type === 'Duplicate value' || cause === '';
  return said('invalid', ending(isBare ? `${type} ${cause}` : cause.replace(/ \(e\.g\..*regex used.*/, '')));
}
