import { normal } from '../shell/world.ts';
import type { Image, ProgramCall } from './image.ts';
import { mebibytes, versionOf } from './serve.ts';
import { sourceServer } from './source-server.ts';

/**
 * Language toolchains. They report their version, and imitate a program based on its source or its name instead of
 * running it.
 */
export function golang(tag: string): Image {
  const version = versionOf(tag, ['1.25.5', '1.24.11', '1.23.12', '1.22.12', '1.21.13', '1.20.14', '1.19.13']);
  return {
    cmd: ['bash'],
    programs: {
      go: function* (call) {
        if (call.words[1] === 'version') return (call.out(`go version go${version} linux/amd64\n`), 0);
        const source = sourceOf(call);
        return yield* sourceServer(call, source, call.words[1] === 'run' && source !== '' ? 'running Go code' : '');
      },
    },
    needs: { memoryBytes: mebibytes(20), cpuMillicores: 1, requestCpuUs: 100 },
    env: { GOLANG_VERSION: version, GOPATH: '/go' },
  };
}

export function openjdk(tag: string): Image {
  const version = versionOf(tag, ['25.0.1', '21.0.9', '17.0.17', '11.0.29', '8.0.472']);
  return {
    cmd: ['jshell'],
    programs: {
      java: function* (call) {
        const { words, err, io } = call;
        if (/^--?version$/.test(words[1] ?? '')) {
          err(
            `openjdk version "${version}"\nOpenJDK Runtime Environment (build ${version}+8)\nOpenJDK 64-Bit Server VM (build ${version}+8, mixed mode, sharing)\n`,
          );
          return 0;
        }
        const jar = words[words.indexOf('-jar') + 1 || words.length];
        if (jar === undefined || io.files.read(normal(jar, call.folder)) !== undefined)
          return yield* sourceServer(call, 'listen');
        err(`Error: Unable to access jarfile ${jar}\n`);
        return 1;
      },
      jshell: function* () {
        yield 900_000;
        return 0;
      },
    },
    needs: { memoryBytes: mebibytes(120), cpuMillicores: 3, requestCpuUs: 400 },
    env: { JAVA_VERSION: version },
  };
}

/** Returns the source of the file passed to `go run FILE`. */
const sourceOf = ({ words, io, folder }: ProgramCall): string =>
  words
    .map((word) => (word.endsWith('.go') ? io.files.read(normal(word, folder)) : undefined))
    .find((text) => text !== undefined) ?? '';
