import { matches } from '../shell/pattern.ts';
import type { ProgramFiles } from '../../contracts/programs.ts';
import { problemIn } from './directives.ts';
import { type Directive, parseConfiguration } from './syntax.ts';
import { limitMessage } from '../../apimachinery/limit-error.ts';

type Reading = Pick<ProgramFiles, 'read' | 'list'>;

export const CONFIGURATION = '/etc/nginx/nginx.conf';
const MAX_INCLUDES = 500;

/** Resolves an `include` to one file, or to all files in a directory that match a glob. */
function included(files: Reading, pattern: string): readonly string[] | undefined {
  const path = pattern.startsWith('/') ? pattern : `/etc/nginx/${pattern}`;
  const folder = path.slice(0, path.lastIndexOf('/'));
  if (!path.includes('*')) return files.read(path) === undefined ? undefined : [path];
  const name = path.slice(folder.length + 1);
  return (files.list(folder) ?? []).filter((one) => matches(one, name)).map((one) => `${folder}/${one}`);
}

/** Reads a configuration and its includes, or returns the error that nginx would fail to start with. */
export function readConfiguration(files: Reading, path = CONFIGURATION): readonly Directive[] | string {
  const text = files.read(path);
  if (text === undefined) return `open() "${path}" failed (2: No such file or directory)`;
  const parsed = parseConfiguration(text, path);
  const whole = typeof parsed === 'string' ? parsed : withIncluded(files, parsed, { count: 0 });
  return typeof whole === 'string' ? whole : (problemIn(whole) ?? whole);
}

function withIncluded(
  files: Reading,
  directives: readonly Directive[],
  read: { count: number },
): readonly Directive[] | string {
  const whole: Directive[] = [];
  for (const directive of directives) {
    if (directive.name === 'include') {
      const paths = included(files, directive.args[0] ?? '');
      if (paths === undefined)
        return `open() "${directive.args[0]}" failed (2: No such file or directory) in ${directive.place}`;
      for (const path of paths) {
        if (++read.count > MAX_INCLUDES)
          return limitMessage(`too many includes, or a cycle, in ${directive.place}`, `${MAX_INCLUDES} files`);
        const parsed = parseConfiguration(files.read(path) ?? '', path);
        const inner = typeof parsed === 'string' ? parsed : withIncluded(files, parsed, read);
        if (typeof inner === 'string') return inner;
        whole.push(...inner);
      }
    } else if (directive.block) {
      const block = withIncluded(files, directive.block, read);
      if (typeof block === 'string') return block;
      whole.push({ ...directive, block });
    } else whole.push(directive);
  }
  return whole;
}
