import type { Process } from '../../engine/index.ts';
import { readAll, withoutEnd } from '../shell/streams.ts';
import { countOf, reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { type Options, optionsOf } from './options.ts';
import { Editor } from './sed-editor.ts';
import { SedScript } from './sed-script.ts';
import { open, type Source, sources } from './sources.ts';

/** Differs: `sed -i` always follows symbolic links, and BusyBox's sed also has GNU's commands and addresses. */
export function* sed(call: ToolCall): Process<number> {
  const { err, world } = call;
  const { options, rest } = optionsOf(
    call.words.map((word) => word.replace(/^--in-place=?/, '-i')),
    'efli?',
  );
  const given = yield* scriptsOf(call, options);
  const names = given.length > 0 ? rest : rest.slice(1);
  const text = given.length > 0 ? given.join('\n') : rest[0];
  if (text === undefined) return (err('Usage: sed [-i[SFX]] [-nrE] [-f FILE]... [-e CMD]... [FILE]...\n'), 1);
  let script: SedScript;
  try {
    script = new SedScript(call, text, options.has('E') || options.has('r'));
  } catch (problem) {
    if (typeof problem !== 'string') throw problem;
    err(world.isGnu ? `sed: -e expression #1, char ${text.length}: ${problem}\n` : `sed: ${problem}\n`);
    return 1;
  }
  const editor = new Editor(call, script, {
    isQuiet: options.has('n') || text.startsWith('#n\n'),
    terminator: options.has('z') ? '\0' : '\n',
    width: countOf(call, options.get('l'), 'invalid line length: %s') ?? 70,
  });
  const suffix = options.get('i');
  if (suffix !== undefined && names.length === 0) reject(call, 'no input files', 4);
  const { inputs, failed } = sources(call, names.length > 0 ? names : ['-']);
  for (const group of suffix !== undefined || options.has('s') ? inputs.map((one) => [one]) : [inputs]) {
    if (suffix === undefined) yield* editor.run(group, call.out);
    else if (!(yield* editInPlace(call, editor, group[0], suffix))) return world.isGnu ? 4 : 1;
    if (editor.exitCode !== undefined) break;
  }
  return failed ? (world.isGnu ? 2 : 1) : (editor.exitCode ?? 0);
}

/** The scripts of `-e` and `-f`, in order. */
function* scriptsOf(call: ToolCall, options: Options): Process<string[]> {
  const scripts: string[] = [];
  for (const [option, value] of options.all('e', 'f')) {
    const input = option === 'e' ? undefined : value === '-' ? call.input : open(call, value);
    if (typeof input === 'string') reject(call, `couldn't open file ${value}: ${input}`, 4);
    scripts.push(input === undefined ? value : typeof input === 'string' ? '' : withoutEnd(yield* readAll(input)));
  }
  return scripts;
}

/** Returns false after a failed write, which leaves the file as it was. A `*` in the suffix is the file's name. */
function* editInPlace(call: ToolCall, editor: Editor, source: Source, suffix: string): Process<boolean> {
  const { files, world } = call;
  let changed = '';
  yield* editor.run([source], (more) => (changed += more));
  const path = call.path(source.name);
  const original = files.read(path) ?? '';
  const backup = call.path(suffix.includes('*') ? suffix.split('*').join(source.name) : source.name + suffix);
  const backupProblem = suffix === '' ? undefined : files.write(backup, original, false);
  const problem = backupProblem ?? files.write(path, changed, false);
  if (problem === undefined) return true;
  if (files.read(path) !== original) void files.write(path, original, false);
  const opening = world.isGnu
    ? `couldn't open temporary file ${path.replace(/[^/]*$/, 'sedXXXXXX')}`
    : `can't create temp file '${source.name}XXXXXX'`;
  call.err(`sed: ${problem.startsWith('No space') ? `couldn't write to ${source.name}` : opening}: ${problem}\n`);
  return false;
}
