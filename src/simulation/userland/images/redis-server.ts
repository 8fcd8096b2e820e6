import type { ImageProgram } from './image.ts';
import { serverProgram } from './server-program.ts';
import { redisServerSettings } from './server-support.ts';

/** Checks the arguments of `redis-server`. It's apart from the image, because the opening cluster passes none. */
export const redisServer = (version: string, serve: ImageProgram): ImageProgram =>
  serverProgram(
    {
      support: redisServerSettings,
      version: { line: `Redis server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64`, flags: '-v' },
      commands: '--check-system --test-memory',
      configuration: ({ io, words }) => [io.files.read(words[1])],
    },
    serve,
  );
