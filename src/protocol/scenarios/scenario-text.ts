import {
  lineStart,
  noBreakKeyIn,
  parseYaml,
  pasteMistakeAt,
  positionAt,
  type Range,
  rangeOf,
  readYaml,
  splitDocuments,
  stepsOf,
  tryYaml,
  YamlError,
} from '../../yaml/index.ts';
import { repeatedKeysIn } from '../../yaml/repeated-keys.ts';
import { IMPLIED_VERSION } from '../../simulation/versions/names.ts';
import type { Refusal } from '../validation/schema.ts';
import type { SessionFile } from '../sessions/session-file.ts';
import { parseScenario, type ScenarioOptions } from './scenario.ts';
import { IS_LESSON, isLessonText } from '../teaching/lesson-text.ts';

/** The result of reading a scenario's text. `session` is set if it's valid. */
export interface ScenarioReading {
  /** The parsed data. It's null for an empty text, and undefined if the text can't be parsed. */
  readonly value: unknown;
  readonly session?: SessionFile;
  /** The first invalid field, with a path relative to the scenario: `nodes[0].cpu`. */
  readonly refusal?: Refusal;
  /** The parser's message if the text isn't valid YAML, or else what went wrong when it was pasted. */
  readonly broken?: string;
  /** For a pasting mistake, `broken` without its line, for messages that give the line themselves. */
  readonly cause?: string;
  /** Unknown fields and their positions in the text. */
  readonly unknown?: readonly ({ readonly field: string } & Range)[];
  /** The position of the error in the text. */
  readonly at?: Range;
}

/** Reads a scenario or a saved session, in YAML or JSON. An empty text gives the default cluster. */
export function readScenarioText(text: string, options: ScenarioOptions = {}): ScenarioReading {
  const reading = readingOf(text, options);
  if (!reading.at) return reading;
  const document = { text, firstLine: 1, index: 0 };
  const mistake =
    noBreakKeyIn(document, reading.value) ?? pasteMistakeAt(document, positionAt(text, reading.at.from).line);
  if (!mistake) return reading;
  const from = lineStart(text, mistake.line);
  return {
    value: undefined,
    broken: `line ${mistake.line} ${mistake.cause}`,
    cause: mistake.cause,
    at: { from, to: from },
  };
}

function readingOf(text: string, options: ScenarioOptions): ScenarioReading {
  const data = dataOf(text);
  if ('broken' in data) return data;
  const parsed = parseScenario(data.value ?? {}, { kubernetesVersion: IMPLIED_VERSION, ...options });
  if (parsed.ok) {
    const unknown = parsed.unknown?.map((field) => ({ field, ...placeOf(text, field) }));
    return { value: data.value, session: parsed.value, ...(unknown ? { unknown } : {}) };
  }
  return { value: data.value, refusal: parsed.refusal, at: placeOf(text, parsed.refusal.field) };
}

function dataOf(
  text: string,
): Pick<ScenarioReading, 'value'> | Required<Pick<ScenarioReading, 'value' | 'broken' | 'at'>> {
  // Saved sessions are large, and the JSON parser is much faster than the YAML parser.
  if (/^\s*\{/.test(text)) {
    try {
      return { value: JSON.parse(text) as unknown };
    } catch {
      // It may still be YAML.
    }
  }
  try {
    const second = splitDocuments(text)[1];
    if (second)
      throw new YamlError(
        'a scenario must be a single YAML document, but a second one starts here',
        lineStart(text, second.firstLine),
      );
    const [{ steps, kept } = {}] = repeatedKeysIn(text);
    if (kept) throw new YamlError(`key ${JSON.stringify(steps!.at(-1))} already set in map`, kept[0].start);
    return { value: readYaml(text) };
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    return { value: undefined, broken: error.reason, at: { from: error.offset, to: error.offset } };
  }
}

function placeOf(text: string, field: string): Range {
  const root = parseYaml(text);
  return root === undefined
    ? { from: 0, to: 0 }
    : rangeOf(root, stepsOf(field.replace(/^(session|scenario)(?=$|[.[])/, '')));
}

/** Says that a file is empty or a lesson, which the parser's error wouldn't. It continues the file's name. */
export function wrongFileProblem(text: string): string | undefined {
  if (isLessonText(text)) return IS_LESSON;
  return contentOf(text) === 'nothing' ? 'is empty; describe a cluster, such as "nodes: 3"' : undefined;
}

/** Classifies a file by its content, not its name: a session or scenario, Kubernetes objects, empty, or unknown. */
export function contentOf(text: string): 'cluster' | 'objects' | 'nothing' | 'unknown' {
  if (text.trim() === '') return 'nothing';
  const data = /^\s*\{/.test(text) ? dataOf(text) : firstData(text);
  if ('error' in data || data.value === undefined) return 'unknown';
  const { value } = data;
  if (value === null) return 'nothing';
  if (typeof value !== 'object' || Array.isArray(value)) return 'unknown';
  return ['apiVersion', 'kind', 'metadata', 'items'].some((name) => name in value) ? 'objects' : 'cluster';
}

/**
 * Returns the data of the first non-empty document. Templates that render nothing leave documents with only comments.
 */
function firstData(text: string): ReturnType<typeof tryYaml> {
  const first = tryYaml(text);
  if ('error' in first || first.value !== null) return first;
  for (const document of splitDocuments(text)) {
    const data = tryYaml(document.text);
    if ('error' in data || data.value !== null) return data;
  }
  return first;
}
