import type { Image } from './image.ts';
import { mebibytes } from './serve.ts';

const PROGRAM = '/opt/bin/flanneld';

/**
 * flannel calls the API server, so it runs as a daemon beside its container. See `../flannel/flanneld.ts`. The same
 * image installs the CNI plugin with `cp`.
 */
export const flannel = (): Image => ({
  entrypoint: [PROGRAM],
  daemon: {
    name: 'flannel',
    ports: [],
    terminate: { exitCode: 0, afterUs: 100_000 },
    isCalled: ([word]) => word === PROGRAM,
    readsFiles: true,
  },
  needs: { memoryBytes: mebibytes(20), cpuMillicores: 3 },
});
