import type { Image } from './image.ts';
import { serve } from './serve.ts';

/** Does nothing until it's terminated. */
export function pause(): Image {
  return {
    entrypoint: ['/pause'],
    isBare: true,
    programs: {
      pause: (call) =>
        serve(call, {
          startUpUs: 0,
          listener: { ports: [] },
          end: { exitCode: 0, afterUs: 0, lines: () => ['Shutting down, got signal: Terminated'] },
        }),
    },
    needs: { memoryBytes: 300_000, cpuMillicores: 0 },
  };
}
