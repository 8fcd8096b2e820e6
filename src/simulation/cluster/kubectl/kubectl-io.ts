import type { KubectlContext } from '../../components/kubectl/index.ts';
import type { KubectlCall, ProgramFiles } from '../../contracts/programs.ts';

/** Connects kubectl to its caller's files and output. Paths are resolved against the caller's working directory. */
export const kubectlIo = (
  call: Pick<KubectlCall, 'path' | 'out' | 'err'>,
  files: Pick<ProgramFiles, 'read' | 'list' | 'write' | 'makeDirectory'>,
) =>
  ({
    readFile: (path) => files.read(call.path(path)),
    listFiles: (path) => files.list(call.path(path)),
    absolutePath: (path) => call.path(path),
    writeFile: (name, text) => {
      const path = call.path(name);
      for (let at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1))
        files.makeDirectory(path.slice(0, at));
      return files.write(path, text, false);
    },
    onOutput: (stream, text) => (stream === 'stdout' ? call.out(text) : call.err(text)),
  }) satisfies Partial<KubectlContext>;

/**
 * Whether kubectl reads all of its input, as it does for `-f -` and for `-i` with a pipe. Otherwise, the input is left
 * for the next command.
 */
export function readsInput(argv: readonly string[], isTerminal: boolean): boolean {
  const dashes = argv.indexOf('--');
  const own = dashes < 0 ? argv : argv.slice(0, dashes);
  return own.some(
    (word, i) =>
      /^(-f|--filename=)-$/.test(word) ||
      (word === '-' && /^(-f|--filename|--patch-file)$/.test(own[i - 1] ?? '')) ||
      (!isTerminal && (/^(-[a-z]*i[a-z]*|--stdin(=true)?)$/.test(word) || word.includes('/dev/stdin'))),
  );
}
