import {
  parseYaml,
  type PasteMistake,
  pasteMistakeAt,
  positionAt,
  tryYaml,
  type YamlNode,
} from '../../../../yaml/index.ts';
import { type Dict, isDict } from '../../../apimachinery/go-template/values.ts';
import { kubeglassNote } from '../../../contracts/support.ts';
import { fail, messageOf } from '../error.ts';
import { ArchiveReader } from './archive-reader.ts';
import { type ChartFiles, readMap } from './chart.ts';

/** In unquoted text, where a regular space would have been syntax. Between two words, it can be intended. */
const MISPLACED_SPACE = /(?<=^|^-|:)\u00a0|\u00a0(?=$|#)/;
const SETTINGS_FILE = /^(charts\/[^/]+\/)*(Chart|values|requirements)\.yaml$/;
const PACKAGED_SUBCHART = /^(charts\/[^/]+\/)*charts\/[^/]+\.tgz$/;
const MAX_ARCHIVE_DEPTH = 3;

/** The offset of the first no-break space that changes what a document means. */
function misplacedSpaceIn(text: string, node: YamlNode | undefined): number | undefined {
  if (!node || node.kind === 'alias') return undefined;
  if (node.kind === 'scalar')
    return node.plain && MISPLACED_SPACE.test(node.text) ? text.indexOf('\u00a0', node.start) : undefined;
  for (const child of node.kind === 'mapping' ? node.pairs.flat() : node.items) {
    const offset = misplacedSpaceIn(text, child);
    if (offset !== undefined) return offset;
  }
  return undefined;
}

/** A key that is indented with another kind of space still parses, but lands at the top level. */
function unusualIndentIn(text: string): PasteMistake | undefined {
  const found = /^([\u2000-\u200b\u202f\u3000])[^\n:]*:/m.exec(text);
  if (!found) return undefined;
  const code = found[1].charCodeAt(0).toString(16).toUpperCase();
  const cause = `starts with the character U+${code}, which YAML doesn't count as a space. Indent with regular spaces.`;
  return { line: positionAt(text, found.index).line, cause };
}

function mistakeIn(text: string): PasteMistake | undefined {
  if (!/[\t\u00a0]|```/.test(text)) return undefined;
  const [parsed, document] = [tryYaml(text), { text, firstLine: 1, index: 0 }];
  if ('error' in parsed) return pasteMistakeAt(document, positionAt(text, parsed.error.offset).line);
  const offset = misplacedSpaceIn(text, parseYaml(text));
  if (offset === undefined) return isDict(parsed.value ?? {}) ? undefined : pasteMistakeAt(document, 1);
  const { line } = positionAt(text, offset);
  return pasteMistakeAt({ ...document, text: text[offset], firstLine: line }, line);
}

/** A note on the code fence, tab or no-break space that breaks a YAML map or changes its meaning, if there is one. */
export function pasteNotes(text: string, name: string): string[] {
  const mistake = mistakeIn(text) ?? unusualIndentIn(text);
  return mistake ? [kubeglassNote(`line ${mistake.line} of ${name} ${mistake.cause}`)] : [];
}

/** `pasteNotes` for the values and the metadata in a chart's folder or archive, and in its subcharts. */
export function chartPasteNotes(
  source: ChartFiles | string,
  path: string,
  archives = new ArchiveReader(),
  depth = 0,
): string[] {
  try {
    return [...(typeof source === 'string' ? archives.read(source, path) : source)].flatMap(([name, text]) => {
      const place = `${path.replace(/\/$/, '')}/${name}`;
      if (SETTINGS_FILE.test(name)) return pasteNotes(text, place);
      return PACKAGED_SUBCHART.test(name) && depth < MAX_ARCHIVE_DEPTH
        ? chartPasteNotes(text, place, archives, depth + 1)
        : [];
    });
  } catch (error) {
    // The chart's loader reports a damaged archive.
    return (messageOf(error), []);
  }
}

/** Like `readMap`, with the cause after Go's error. `name` is what the note calls the text. */
export function readPastedMap(text: string, context: string, name: string): Dict {
  try {
    return readMap(text, context);
  } catch (error) {
    return fail([messageOf(error), ...pasteNotes(text, name)].join('\n'));
  }
}
