// The full names that a lookup tries, each on its own wire from the pod to the DNS server.
import type { Lookup, LookupTry } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import type { Paint, Rect } from '../drawing/model.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { isAnswered } from './facts.ts';

/** A row this high has its response under the wire. A lower one has it beside the name. */
const TALL_ROW = 38;
const PAD = 6;

export const paintOf = ({ code, found }: LookupTry): Paint =>
  found ? 'ok' : code === undefined ? 'ink-faint' : code === 'NXDOMAIN' || code === 'NOERROR' ? 'ink-soft' : 'bad';

export const wireY = ({ y, height }: Rect): number => (height >= TALL_ROW ? y + height / 2 : y + height - 2);

function responseOf({ tries }: Lookup, { code, found }: LookupTry, isShort: boolean): string {
  const t = translate('dnsView');
  if (found) return found;
  if (code === 'SERVFAIL' || code === 'REFUSED' || (code === 'NXDOMAIN' && isShort)) return code;
  const hasGivenUp = !isShort && tries.some((one) => one.code === 'unanswered');
  return t(`response.${code ?? (hasGivenUp ? 'skipped' : 'untried')}`);
}

/** The name as it was written gives way to the search domain, which is what differs between the rows. */
function drawName(
  sheet: Sheet,
  { host }: Lookup,
  { name, code }: LookupTry,
  { x, y, width }: Omit<Rect, 'height'>,
): void {
  const domain = name === host ? '.' : name.startsWith(`${host}.`) ? name.slice(host.length, -1) : '';
  const font = { size: 12, mono: true, y, paint: code ? 'ink' : 'ink-faint' } as const;
  const left = Math.max(40, width - sheet.widthOf(domain, { ...font, bold: true }));
  const written = domain.length > 1 ? host : name.slice(0, -1);
  const used = sheet.text(written, { ...font, x, maxWidth: left }).width;
  sheet.text(domain, {
    ...font,
    x: x + used,
    bold: true,
    maxWidth: width - used + 1,
    ...(code && { paint: 'accent' }),
  });
}

function drawTry(sheet: Sheet, lookup: Lookup, one: LookupTry, row: Rect): void {
  const t = translate('dnsView');
  const [y, isTall] = [wireY(row), row.height >= TALL_ROW];
  const [x, width] = [row.x + PAD, row.width - 2 * PAD];
  const { length: count } = lookup.types;
  const queries = t('queries', { count, types: lookup.types.join(', ') });
  const words = responseOf(lookup, one, !isTall);
  const look = { size: 12, bold: one.code !== undefined, align: 'end', paint: paintOf(one) } as const;
  const response = sheet.text(words, { ...look, x: x + width - 8, y: isTall ? y + 2 : y - 17, maxWidth: 0.62 * width });
  const rest = width - response.width - 14;
  drawName(sheet, lookup, one, { x, y: y - (isTall ? 19 : 17), width: isTall ? width : rest });
  const note = isTall && one === lookup.tries.find(isAnswered) ? t('perName', { queries }) : '';
  if (sheet.widthOf(note, { size: 12 }) <= rest) sheet.text(note, { x, y: y + 2, size: 12, paint: 'ink-soft' });
  sheet.say(`${one.name} ${isAnswered(one) ? `${queries}. ` : ''}${responseOf(lookup, one, false)}`);
}

const kindOf = (one: LookupTry): 'found' | 'misses' | 'failed' | 'untried' =>
  one.found ? 'found' : one.code === 'NXDOMAIN' ? 'misses' : one.code ? 'failed' : 'untried';

/** Draws as many tries as there are rows. Neighbors with the same kind of response are one thing. */
export function drawTries(sheet: Sheet, lookup: Lookup, rows: readonly Rect[]): void {
  const t = translate('dnsView');
  const kinds = rows.map((_, at) => kindOf(lookup.tries[at]!));
  const starts = [...kinds.keys()].filter((at) => kinds[at] !== kinds[at - 1]);
  for (const [index, from] of starts.entries()) {
    const [group, kind] = [rows.slice(from, starts[index + 1]), kinds[from]!];
    const box = { ...group[0]!, height: group.length * group[0]!.height };
    const description = lookup.tries
      .slice(from, from + group.length)
      .map(({ name }) => name)
      .join(' ');
    sheet.thing({ ...box, name: t(`tries.${kind}`), description, part: `dns/${kind}` }, () =>
      group.forEach((row, at) => drawTry(sheet, lookup, lookup.tries[from + at]!, row)),
    );
  }
  sheet.omit('details', lookup.tries.length - rows.length);
}
