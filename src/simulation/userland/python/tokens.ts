/** A token. `new-line`, `indent` and `dedent` describe the line structure. */
export interface Token {
  readonly kind: 'name' | 'number' | 'string' | 'format' | 'operator' | 'new-line' | 'indent' | 'dedent' | 'end';
  readonly text: string;
  readonly line: number;
}

/** A syntax error with Python's message. */
export class PythonSyntaxError extends Error {
  readonly line: number;
  constructor(message: string, line: number) {
    super(message);
    this.line = line;
  }
}

const operators =
  /^(\*\*=|\/\/=|>>=|<<=|\*\*|\/\/|->|:=|==|!=|<=|>=|\+=|-=|\*=|\/=|%=|<<|>>|[-+*/%()[\]{},:.;@=<>&|^~])/;
const strings = /^([rbuf]{0,2})("""[^]*?"""|'''[^]*?'''|"(?:[^"\\\n]|\\[^])*"|'(?:[^'\\\n]|\\[^])*')/i;
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '0': '\0',
  '\\': '\\',
  "'": "'",
  '"': '"',
  '\n': '',
};

/** Source: the Python Language Reference 3, 2. Lexical analysis. */
export function tokensOf(script: string): readonly Token[] {
  const tokens: Token[] = [];
  const indents = [0];
  let rest = script.replaceAll('\r\n', '\n');
  let line = 1;
  let depth = 0;
  let isNewLine = true;
  const take = (text: string): void => {
    line += text.split('\n').length - 1;
    rest = rest.slice(text.length);
  };
  const add = (kind: Token['kind'], text: string): void => void tokens.push({ kind, text, line });
  while (rest !== '') {
    if (isNewLine && depth === 0) {
      const [blank] = /^[ \t]*(#[^\n]*)?(\n|$)/.exec(rest) ?? [];
      if (blank !== undefined) {
        take(blank);
        if (blank === '') break;
        continue;
      }
      const [space] = /^[ \t]*/.exec(rest)!;
      take(space);
      indent(space.replaceAll('\t', '        ').length, indents, add, line);
      isNewLine = false;
    }
    const [skipped] = /^(?:[ \t]+|\\\n|#[^\n]*)/.exec(rest) ?? [];
    if (skipped !== undefined) {
      take(skipped);
      continue;
    }
    if (rest.startsWith('\n')) {
      if (depth === 0) {
        add('new-line', '\n');
        isNewLine = true;
      }
      take('\n');
      continue;
    }
    const string = strings.exec(rest);
    if (string) {
      const [whole, prefix, quoted] = string;
      const mark = /^("""|''')/.test(quoted) ? 3 : 1;
      const text = quoted.slice(mark, -mark);
      add(/f/i.test(prefix) ? 'format' : 'string', /r/i.test(prefix) ? text : unescaped(text));
      take(whole);
      continue;
    }
    const [word] = /^[A-Za-z_]\w*/.exec(rest) ?? [];
    const [number] = /^(0x[\da-f_]+|(\d[\d_]*)?\.?\d[\d_]*(e[-+]?\d+)?\.?)/i.exec(rest) ?? [];
    const [operator] = operators.exec(rest) ?? [];
    if (word !== undefined) add('name', word);
    else if (number !== undefined) add('number', number.replaceAll('_', ''));
    else if (operator === undefined)
      throw new PythonSyntaxError(/^["']/.test(rest) ? 'unterminated string literal' : 'invalid syntax', line);
    else add('operator', operator);
    if (operator !== undefined && word === undefined && number === undefined) {
      if ('([{'.includes(operator)) depth++;
      if (')]}'.includes(operator)) depth--;
    }
    take(word ?? number ?? operator!);
  }
  add('new-line', '\n');
  for (const width of indents) if (width > 0) add('dedent', '');
  add('end', '');
  return tokens;
}

function indent(
  width: number,
  indents: number[],
  add: (kind: Token['kind'], text: string) => void,
  line: number,
): void {
  if (width > indents.at(-1)!) {
    indents.push(width);
    add('indent', '');
  }
  while (width < indents.at(-1)!) {
    indents.pop();
    add('dedent', '');
  }
  if (width !== indents.at(-1))
    throw new PythonSyntaxError('unindent does not match any outer indentation level', line);
}

const unescaped = (text: string): string =>
  text.replace(/\\(x[\da-f]{2}|u[\da-f]{4}|[^])/gi, (whole, code: string) =>
    /^[xu]./i.test(code) ? String.fromCharCode(parseInt(code.slice(1), 16)) : (escapes[code] ?? whole),
  );
