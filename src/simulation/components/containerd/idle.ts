import type { ProgramDescription } from '../../contracts/programs.ts';

/** The default program for a container with no known behavior. It runs until it's stopped. */
export const idle: ProgramDescription = {
  ports: [],
  anyPort: true,
  pretends: () => ({ ports: [], http: () => ({ status: 200, body: 'ok' }) }),
  onTerminate: { exitCode: 0, afterUs: 0 },
  *exec() {
    return 0;
  },
  memoryBytes: 0,
  cpuMillicores: 0,
};
