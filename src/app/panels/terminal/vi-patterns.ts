// Translates Vim's patterns to JavaScript's. The library's `nopcre` option has no `&`, `\{-}`, `\=` or `\c`, ignores
// case, and fails on slashes in `:s`.

/** The characters that are operators without a backslash, after `\v`, `\m`, `\M` and `\V`. */
const OPERATORS = { v: '^$.*[()|+?={<>%', m: '^$.*[', M: '^$', V: '' };
const RENAMED: Readonly<Record<string, string>> = { '=': '?', '<': '\\b(?=\\w)', '>': '\\b(?<=\\w)' };
/** By the letter after a backslash, or by the name in `[:name:]`. */
const CLASSES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    's space blank': ' \\t',
    'd digit': '0-9',
    w: '\\w',
    'a alpha': 'A-Za-z',
    'l lower': 'a-z',
    'u upper': 'A-Z',
    'x xdigit': '0-9A-Fa-f',
    h: 'A-Za-z_',
    alnum: '0-9A-Za-z',
    punct: '!-\\x2f:-@\\[-`\\x7b-~',
  }).flatMap(([names, members]) => names.split(' ').map((name) => [name, members] as const)),
);
/** The library ignores case unless a pattern has an uppercase letter. This one matches no text. */
const MATCH_CASE = 'Z{0}';
/** Stands for the backslash of `\u`, `\U`, `\l`, `\L` and `\E` until `changeCase` sees the replaced text. */
const CASE_MARK = '\uE000';
/** Keeps a digit after `\1` from becoming part of the group's number. */
const GROUP_END = '\uE001';

const literal = (text: string): string =>
  text.replace(/[\\^$.*+?()[\]{}|/-]/g, (character) => `\\x${character.charCodeAt(0).toString(16)}`);

function collection(negation: string, members: string): string {
  const translated = members.replace(/\[:(\w+):\]|\\([nt\\\]^/-])|[^-]/g, (all, name?: string, escaped?: string) =>
    name ? (CLASSES.get(name) ?? '') : escaped === 'n' || escaped === 't' ? all : literal(escaped ?? all),
  );
  return negation ? `(?:(?!\\n)[^${translated}])` : `[${translated}]`;
}

function escapedLetter(letter: string): string {
  const members = CLASSES.get(letter.toLowerCase());
  if (members) return CLASSES.has(letter) ? `[${members}]` : `[^${members}\\n]`;
  if (/[ntr1-9]/.test(letter)) return `(?:\\${letter})`;
  if (/[cC]/.test(letter)) return '';
  throw new SyntaxError(letter);
}

/** Returns the operator's translation, and how much of the text after it belongs to it. */
function operator(character: string, source: string, rest: string, isVeryMagic: boolean): [string, number] {
  if (character === '[') {
    const [all, negation, members] = /^(\^?)(\]?(?:\[:\w+:\]|\\.|[^\]])*)\]/.exec(rest) ?? [];
    return members ? [collection(negation!, members), all!.length] : [literal('['), 0];
  }
  if (character === '{') {
    const [all, lazy, least, most] = /^(-?)(\d*)(,\d*)?\\?\}/.exec(rest) ?? [];
    if (!all) throw new SyntaxError(rest);
    return [`{${least || 0}${most ?? (least ? '' : ',')}}${lazy && '?'}`, all.length];
  }
  if (character === '%') {
    if (!rest.startsWith('(')) throw new SyntaxError(rest);
    return ['(?:', 1];
  }
  const isFirst = /(^|[(|]|\(\?:|:\\n\))$/.test(source);
  const isLiteral =
    (character === '*' && /(^|[(|^])$/.test(source)) ||
    (!isVeryMagic && ((character === '^' && !isFirst) || (character === '$' && !/^($|\\[|)ncC])/.test(rest))));
  return [isLiteral ? literal(character) : (RENAMED[character] ?? character), 0];
}

/** The result has no slashes. Throws a SyntaxError for a pattern that is invalid or isn't supported. */
function translatePattern(pattern: string): string {
  let [source, ending, operators] = ['', '', OPERATORS.m];
  for (let at = 0; at < pattern.length;) {
    const [token] = /^(\\z[se]|\\?.)/s.exec(pattern.slice(at))!;
    const [character, isEscaped, isVeryMagic] = [token.at(-1)!, token.length > 1, operators === OPERATORS.v];
    at += token.length;
    if (token === '\\zs') source = `(?<=${source})`;
    else if (token === '\\ze') [source, ending] = [`${source}(?=`, ')'];
    else if (isEscaped && character in OPERATORS) operators = OPERATORS[character as keyof typeof OPERATORS];
    else if (isEscaped && /\w/.test(character)) source += escapedLetter(character);
    else if ('@&'.includes(character) && isEscaped !== isVeryMagic) throw new SyntaxError(token);
    else if (OPERATORS.v.includes(character) && isEscaped !== operators.includes(character)) {
      const [text, length] = operator(character, source, pattern.slice(at), isVeryMagic);
      [source, at] = [source + text, at + length];
    } else source += literal(character);
  }
  return pattern && new RegExp(source + ending + MATCH_CASE, 'u').source;
}

const caseFlag = (pattern: string): string => (pattern.match(/\\./g)?.includes('\\c') ? 'i' : '');

const translateReplacement = (replacement: string): string =>
  replacement.replace(/\\?./g, (token) => {
    if (/^(&|\\\d)$/.test(token)) return `$${token[1] ?? 0}${GROUP_END}`;
    if (/^\\[rnt]$/.test(token)) return token.replace('r', 'n');
    if (/^\\[uleULE]$/.test(token)) return CASE_MARK + token[1];
    return token
      .at(-1)!
      .replace(/[\\/&]/, '\\$&')
      .replace('$', '$$$$');
  });

/** Carries out the changes of case in the text that `:s` is about to insert. */
export function changeCase(text: string): string {
  let [next, all] = ['', ''];
  return text.replaceAll(GROUP_END, '').replace(new RegExp(`${CASE_MARK}(.)|.`, 'gu'), (character, mark?: string) => {
    const wanted = next || all;
    if (mark && !'ul'.includes(mark)) all = mark.toLowerCase();
    else next = mark ?? '';
    return mark ? '' : wanted === 'u' ? character.toUpperCase() : wanted === 'l' ? character.toLowerCase() : character;
  });
}

/** The text before and after the first separator that has no backslash. */
function splitAt(text: string, separator: string, isPattern = true): [string, string] {
  const tokens = text.matchAll(isPattern ? /\\.|\[[^\]]+\]|./g : /\\?./g);
  const at = [...tokens].find(([token]) => token === separator)?.index ?? text.length;
  return [text.slice(0, at), text.slice(at + 1)];
}

/** Translates what was typed after `/` or `?`. */
export function translateSearch(typed: string, prompt: string): string {
  const [pattern] = splitAt(typed, prompt);
  return pattern && `${translatePattern(pattern)}/${caseFlag(pattern)}`;
}

const WITH_PATTERN = /^((?:[\s:\d,;.$%+-]|'.|\/[^/]*\/)*)(s|su[a-z]*|g(?:lobal)?!?|v(?:global)?) *([^\w\s\\"|])(.*)$/;

/** Translates `:s`, `:g` and `:v`, and returns other commands as they are. */
export function translateCommand(typed: string): string {
  const [, range, name, separator = '', text = ''] = WITH_PATTERN.exec(typed) ?? [];
  if (!name) return typed;
  const [pattern, rest] = splitAt(text, separator);
  const source = translatePattern(pattern);
  if (!name.startsWith('s'))
    return `${range}${name}/${caseFlag(pattern) ? source.toLowerCase() : source}/${translateCommand(rest)}`;
  const [replacement, flags] = splitAt(rest, separator, false);
  return `${range}${name}/${source}/${translateReplacement(replacement)}/${caseFlag(pattern)}${flags}`;
}
