interface FieldRequirement {
  readonly field: string;
  readonly operator: '=' | '!=';
  readonly value: string;
}

/** A parsed fieldSelector. */
export interface FieldSelector {
  readonly requirements: readonly FieldRequirement[];
  readonly empty: boolean;
  /** `valueOf` must return '' for a field that the object doesn't have. */
  matches(valueOf: (field: string) => string): boolean;
  /** The value that this field must have, when the selector demands one. */
  requiresExactMatch(field: string): string | undefined;
  toString(): string;
}

export const everyField: FieldSelector = fieldSelector([]);

function fieldSelector(requirements: readonly FieldRequirement[]): FieldSelector {
  return {
    requirements,
    empty: requirements.length === 0,
    matches: (valueOf) => requirements.every((r) => (valueOf(r.field) === r.value) === (r.operator === '=')),
    requiresExactMatch: (field) => requirements.find((r) => r.field === field && r.operator === '=')?.value,
    toString: () => requirements.map((r) => `${r.field}${r.operator}${escapeValue(r.value)}`).join(','),
  };
}

interface FieldSelectorError {
  readonly error: string;
}

export function isFieldSelectorError(parsed: FieldSelector | FieldSelectorError): parsed is FieldSelectorError {
  return 'error' in parsed;
}

/** Returns the parsed selector or a syntax error. Source: apimachinery fields/selector.go, parseSelector. */
export function parseFieldSelector(text: string): FieldSelector | FieldSelectorError {
  const requirements: FieldRequirement[] = [];
  for (const term of splitTerms(text)) {
    if (term === '') continue;
    const split = splitTerm(term);
    if (split === undefined) return { error: `invalid selector: '${text}'; can't understand '${term}'` };
    const [field, operator, escaped] = split;
    const value = unescapeValue(escaped);
    if (typeof value !== 'string') return value;
    requirements.push({ field, operator, value });
  }
  return requirements.length === 0 ? everyField : fieldSelector(requirements);
}

// A backslash escapes the next ',' or '='.
function splitTerms(text: string): string[] {
  return text.match(/(?:\\.|[^,\\]|\\$)+/gs) ?? [];
}

function splitTerm(term: string): [field: string, operator: '=' | '!=', value: string] | undefined {
  const match = /^((?:\\.|[^\\])*?)(!=|==|=)(.*)$/s.exec(term);
  if (match === null) return undefined;
  return [match[1] ?? '', match[2] === '!=' ? '!=' : '=', match[3] ?? ''];
}

function unescapeValue(text: string): string | FieldSelectorError {
  const bad = /\\(?![\\,=])./s.exec(text) ?? /(?<!\\)(?:\\\\)*\\$/.exec(text);
  if (bad !== null) return { error: `invalid field selector: invalid escape sequence: ${bad[0]}` };
  const bare = /(?<!\\)=/.exec(text);
  if (bare !== null)
    return { error: `invalid field selector: unescaped character in value: ${text.charCodeAt(bare.index)}` };
  return text.replace(/\\(.)/gs, '$1');
}

function escapeValue(text: string): string {
  return text.replace(/[\\,=]/g, '\\$&');
}
