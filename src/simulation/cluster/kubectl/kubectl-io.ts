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
    makeDirectory: (path) => void files.makeDirectory(call.path(path)),
    writeFile: (name, text) => {
      const path = call.path(name);
      for (let at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1))
        files.makeDirectory(path.slice(0, at));
      return files.write(path, text, false);
    },
    onOutput: (stream, text) => (stream === 'stdout' ? call.out(text) : call.err(text)),
  }) satisfies Partial<KubectlContext>;

export { readsInput } from '../../contracts/kubectl-input.ts';
